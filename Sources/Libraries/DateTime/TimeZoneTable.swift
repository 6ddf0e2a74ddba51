import Core
import Synchronization

/// The built-in time zone database. A zone's rules are parsed on first use.
///
/// Each row has the zone's name, its local time types (`abbreviation:seconds east:daylight
/// saving`), the rule for the years after the last transition (`=EST5EDT,…`), and the transitions
/// (seconds since the previous one in base 36, then a dot and the zero-based index of the new
/// type). Lines that start with a space continue the row. The last rows are links: `Name = Zone`.
///
/// **Source:** the IANA time zone database. `Scripts/time-zones` generates `TimeZones.txt`, whose
/// first line names the release.
public enum TimeZoneTable {
  /// Looks up a zone by name, ignoring case. Returns its canonical spelling and its rules.
  public static func zone(named name: String) -> (name: String, rules: TimeZoneRules)? {
    guard let entry = entries[hash(name.utf8)], let proper = entry.name.canonicalName(name) else {
      return nil
    }
    return (proper, entry.zone.rules)
  }

  /// All zone names, sorted.
  public static var names: [String] {
    entries.values.map(\.name.string).sorted()
  }

  private struct Entry: Sendable {
    var name: TableSlice
    var zone: Zone
  }

  /// Zones and their aliases, keyed by the hash of the lowercase name. There are no collisions.
  private static let entries: [UInt64: Entry] = {
    var result: [UInt64: Entry] = [:]
    result.reserveCapacity(800)
    for row in rows(of: EmbeddedText.files[0].text).dropFirst() {
      let name = row.prefix { $0 != UInt8(ascii: " ") }
      let rest = TableSlice(text: row.text, range: name.range.upperBound..<row.range.upperBound)
      let isLink = rest.text.withUTF8Buffer { $0[rest.range].starts(with: " = ".utf8) }
      let zone = isLink ? result[hash(rest.bytes.dropFirst(3))]?.zone : Zone(rest)
      result[hash(name.bytes)] = zone.map { Entry(name: name, zone: $0) }
    }
    return result
  }()

  /// The FNV-1a hash of the lowercased name.
  private static func hash(_ name: some Sequence<UInt8>) -> UInt64 {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for byte in name { hash = (hash ^ UInt64(ASCII.lowercased(byte))) &* 0x100_0000_01B3 }
    return hash
  }

  /// Splits the table into rows, each including its continuation lines.
  private static func rows(of text: StaticString) -> [TableSlice] {
    text.withUTF8Buffer { buffer in
      let bytes = UnsafeRawBufferPointer(buffer)
      var rows: [TableSlice] = []
      var start = 0
      while start < bytes.count {
        var end = ByteSearch.firstIndex(of: 0x0A, in: bytes, from: start) ?? bytes.count
        while end + 1 < bytes.count, bytes[end + 1] == UInt8(ascii: " ") {
          end = ByteSearch.firstIndex(of: 0x0A, in: bytes, from: end + 1) ?? bytes.count
        }
        rows.append(TableSlice(text: text, range: start..<end))
        start = end + 1
      }
      return rows
    }
  }

  /// A byte range of the table's static text.
  private struct TableSlice: Sendable {
    var text: StaticString
    var range: Range<Int>

    var bytes: ArraySlice<UInt8> { text.withUTF8Buffer { Array($0[range]) }[...] }

    var string: String { text.withUTF8Buffer { String(decoding: $0[range], as: UTF8.self) } }

    func prefix(while isMember: (UInt8) -> Bool) -> TableSlice {
      let end = text.withUTF8Buffer { $0[range].prefix(while: isMember).endIndex }
      return TableSlice(text: text, range: range.lowerBound..<end)
    }

    /// The canonical spelling of the name; nil if `typed` differs by more than case.
    func canonicalName(_ typed: String) -> String? {
      text.withUTF8Buffer { text in
        guard typed.utf8.count == range.count else { return nil }
        var isExact = true
        for (index, byte) in zip(range, typed.utf8) where text[index] != byte {
          isExact = false
          if ASCII.lowercased(text[index]) != ASCII.lowercased(byte) { return nil }
        }
        return isExact ? typed : string
      }
    }
  }

  /// A zone whose row is parsed lazily, on first use.
  private final class Zone: Sendable {
    private let row: TableSlice
    private let parsed = AtomicLazyReference<Parsed>()

    private final class Parsed: Sendable {
      let rules: TimeZoneRules

      init(_ rules: TimeZoneRules) { self.rules = rules }
    }

    init(_ row: TableSlice) { self.row = row }

    var rules: TimeZoneRules {
      if let parsed = parsed.load() { return parsed.rules }
      return parsed.storeIfNil(Parsed(TimeZoneRules(row: row.bytes))).rules
    }
  }
}
