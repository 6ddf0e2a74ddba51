import EngineAPI

/// The files that a subfolder must have, and how they must end, so that a missing or shortened file
/// never looks like a smaller database.
///
///     inventory-<hash of its first contents>
///
///     CRC version 1
///     CRC tracked                        acknowledged writes have fingerprints, also after a kill
///     CRC + wal-0000000000000000         the file exists, and has no fingerprint
///     CRC - wal-0000000000000000         it is about to be removed
///     CRC = 1411 9c2e4b07 wal-…04a2      it exists, with this synced ``Fingerprint`` only
///     CRC ~ 1411-1502 03f1a2c4 wal-…04a2 these bytes were written, but not synced
///     CRC ! TEXT                         what a kill would now leave unfinished; empty for nothing
///     CRC closed                         the last process shut down cleanly
///
/// Each line starts with the CRC32C of its remainder. An inventory with an unreadable line is
/// ignored, as are two in one folder. Recovery then has only the checks of its own formats.
struct Inventory {
  static let namePrefix = "inventory-"
  private static let header = "version 1"
  private static let trackingMark = "tracked"
  private static let trailer = "closed"

  var names: Set<String> = []
  var writes: [String: NewestWrites] = [:]
  var unfinishedWork = ""
  var isClosed = false
  /// False for the inventory of an earlier release, which has fingerprints only if it is closed.
  private(set) var isTracked = false

  init() {}

  init?(parsing bytes: [UInt8]) {
    let lines = bytes.split(separator: 0x0A).map { line -> String? in
      let text = String(decoding: line.dropFirst(9), as: UTF8.self)
      return Self.line(text).dropLast() == line ? text : nil
    }
    guard lines.first == Self.header else { return nil }
    for line in lines.dropFirst() {
      guard let line, !isClosed else { return nil }
      apply(line)
    }
  }

  private mutating func apply(_ line: String) {
    let rest = line.dropFirst(2)
    switch line.first {
    case "+":
      names.insert(String(rest))
      writes[String(rest)] = nil
    case "-":
      names.remove(String(rest))
      writes[String(rest)] = nil
    case "=", "~":
      let name = String(rest.split(separator: " ", maxSplits: 2).last ?? "")
      names.insert(name)
      if line.first == "=" {
        writes[name] = NewestWrites(synced: Fingerprint(parsing: rest))
      } else {
        writes[name, default: NewestWrites()].unsynced = Fingerprint(parsing: rest)
      }
    case "!": unfinishedWork = String(rest)
    default:
      isClosed = line == Self.trailer
      isTracked = isTracked || isClosed || line == Self.trackingMark
    }
  }

  var bytes: [UInt8] {
    var bytes = Self.line(Self.header) + Self.line(Self.trackingMark)
    for name in names.sorted() { bytes += Self.lines(of: name, writes[name] ?? NewestWrites()) }
    if !unfinishedWork.isEmpty { bytes += Self.line("! " + unfinishedWork) }
    return isClosed ? bytes + Self.line(Self.trailer) : bytes
  }

  /// - Parameter old: the fingerprints that earlier lines have stated.
  static func lines(of name: String, _ writes: NewestWrites, after old: NewestWrites? = nil)
    -> [UInt8]
  {
    let unsynced = writes.unsynced.map { line("~ \($0.text) \(name)") }
    if let unsynced, let old, old.synced == writes.synced { return unsynced }
    return line(writes.synced.map { "= \($0.text) \(name)" } ?? "+ \(name)") + (unsynced ?? [])
  }

  static func line(_ text: String) -> [UInt8] {
    Array("\(Hexadecimal.text(of: CRC32C.checksum(Array(text.utf8)))) \(text)\n".utf8)
  }

  /// An inventory that is put back from a backup then lands beside the current one.
  static func fileName(for bytes: [UInt8]) -> String {
    namePrefix + Hexadecimal.text(of: StableHash.hash(bytes))
  }
}
