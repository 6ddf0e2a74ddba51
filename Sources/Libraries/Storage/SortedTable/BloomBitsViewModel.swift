import EngineAPI

/// One 512-bit line of a Bloom filter, with the bits that a lookup probes in it.
struct BloomLine: Equatable, Sendable {
  /// A row and its label fit in 60 columns.
  private static let bitsPerRow = 48
  static let rowCount = (BloomFilter.lineBitCount + bitsPerRow - 1) / bitsPerRow

  /// The position of the line's first bit in the filter.
  var firstBit: Int
  var setBits: [Int]
  var probes: [BloomViewModel.Probe]

  init(_ index: Int, of filter: BloomFilter, probes: [BloomViewModel.Probe] = []) {
    firstBit = index * BloomFilter.lineBitCount
    setBits = (firstBit..<firstBit + BloomFilter.lineBitCount).filter {
      filter.bytes[$0 / 8] >> UInt8($0 % 8) & 1 == 1
    }
    self.probes = probes
  }

  func row(_ index: Int) -> FigureNote {
    let start = firstBit + index * Self.bitsPerRow
    var text = FigureText("", .plain)
    for bit in start..<min(start + Self.bitsPerRow, firstBit + BloomFilter.lineBitCount) {
      if let probe = probes.first(where: { $0.bit == bit }) {
        text.append(probe.symbol)
      } else if setBits.contains(bit) {
        text.append("1")
      } else {
        text.append("·", .dim)
      }
    }
    return FigureNote("\(start)", text)
  }
}

extension BloomViewModel.Probe {
  fileprivate var symbol: FigureText { isSet ? FigureText("●", .good) : FigureText("○", .bad) }
}

/// The bits of the newest Bloom filters and a key's probes, as `\view bloombits KEY` draws them.
public struct BloomBitsViewModel: ViewModel {
  /// The line of one SSTable's filter that the key hashes to.
  struct FilterState: Equatable, Sendable {
    var table: UInt64
    var level: Int
    var bitCount: Int
    /// Whether the key is in the SSTable's key range. If not, a read skips the filter.
    var isInRange: Bool
    var line: BloomLine

    var unsetBit: Int? { line.probes.first { !$0.isSet }?.bit }
  }

  fileprivate static let filterCountMax = 2

  var key: String
  var filters: [FilterState]
  var tableCount: Int

  public func figure() -> Figure {
    var parts = filters.flatMap(Self.figures)
    var notes = [
      "1 set   · not set   ● probed and set   ○ probed and not set",
      "Loupe keeps all probes of a key in one 512-bit cache line. "
        + "Cassandra spreads them over the whole filter.",
    ]
    if tableCount == 0 {
      notes = ["No SSTables yet. \\flush writes one, with a Bloom filter of its partition keys."]
    } else if filters.isEmpty {
      notes = ["No SSTable of this table has a Bloom filter."]
    } else if tableCount > filters.count {
      let more = counted(tableCount - filters.count, "more SSTable")
      parts.append(.text("… \(more); \\view bloom lists all results"))
    }
    parts.append(.notes(notes.map { FigureNote("", FigureText($0, .dim)) }))
    return .panel(
      Figure.Panel(
        title: "bloombits", subject: key, facts: [counted(tableCount, "SSTable")],
        body: .stack(parts), claim: claim))
  }

  private static func figures(of filter: FilterState) -> [Figure] {
    let line = filter.line
    let bits = "bits \(line.firstBit) to \(line.firstBit + BloomFilter.lineBitCount - 1)"
    var probes = FigureText(joining: line.probes.map { "\($0.bit)\($0.symbol)" })
    probes.append(filter.unsetBit == nil ? " → possibly present" : " → absent", .accent)
    if !filter.isInRange { probes.append(" (not probed by reads: outside the key range)", .dim) }
    return [
      .text("L\(filter.level) #\(filter.table): \(bits) of \(filter.bitCount)"),
      .notes((0..<BloomLine.rowCount).map(line.row)), .notes([.init("probes", probes)]),
    ]
  }

  public var claim: Claim? {
    guard let first = filters.first else { return nil }
    let words =
      if let bit = first.unsetBit {
        "SSTable #\(first.table) has no cells of this key: adding the key would have set bit \(bit)"
      } else {
        "every probed bit of SSTable #\(first.table) is set, so its filter cannot rule the key "
          + "out; other keys may have set the same bits"
      }
    let source = "Bloom, Space/Time Trade-offs in Hash Coding with Allowable Errors, 1970"
    return Claim(words, .rule(source: source))
  }
}

extension LSMTree {
  /// Adds the filters' bits to the probes of a key. Filters that a read consults come first.
  public func bitsViewModel(of bloom: BloomViewModel) -> BloomBitsViewModel {
    let probed = bloom.filters.filter { !$0.probes.isEmpty }
    let ordered = probed.filter(\.isInRange) + probed.filter { !$0.isInRange }
    let filters = ordered.prefix(BloomBitsViewModel.filterCountMax).compactMap { state in
      contents(ofTable: state.table)?.table.filter.map { filter in
        let index = state.probes[0].bit / BloomFilter.lineBitCount
        return BloomBitsViewModel.FilterState(
          table: state.table, level: state.level, bitCount: state.sizeBytes * 8,
          isInRange: state.isInRange, line: BloomLine(index, of: filter, probes: state.probes))
      }
    }
    return BloomBitsViewModel(key: bloom.key, filters: filters, tableCount: bloom.filters.count)
  }
}
