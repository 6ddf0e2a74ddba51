import EngineAPI

/// The result of probing each SSTable's Bloom filter for one key, as `\view bloom KEY` draws it.
public struct BloomViewModel: ViewModel {
  /// One probed bit of a filter.
  public struct Probe: Equatable, Sendable {
    /// The bit's position in the filter.
    public var bit: Int
    public var isSet: Bool
  }

  /// One SSTable's filter and its probes for the key.
  public struct FilterState: Equatable, Sendable {
    public var table: UInt64
    public var level: Int
    public var sizeBytes: Int
    public var bitsPerKey: Double
    public var filledFraction: Double
    public var probes: [Probe]
    /// Whether the key, or the range that starts at it, overlaps the table's key range. If not, a
    /// read skips the filter.
    public var isInRange: Bool

    /// Whether the key may be in the table: true if all probed bits are set.
    public var mayContain: Bool { probes.allSatisfy(\.isSet) }
  }

  public var key: String
  public var filters: [FilterState]
  /// Counts of filter outcomes since the tree was opened.
  public var negatives: Int
  public var truePositives: Int
  public var falsePositives: Int
  public var expectedFalsePositiveRate: Double
  /// Identifies this view in the engine that owns the tree, for key hints and claims; nil if there
  /// is no such engine.
  public var target: ViewTarget?

  /// The fraction of lookups for absent keys that a filter failed to reject.
  public var measuredFalsePositiveRate: Double? {
    let absent = negatives + falsePositives
    return absent == 0 ? nil : Double(falsePositives) / Double(absent)
  }

  private static func text(of probes: [Probe]) -> String {
    probes.map { "\($0.bit)\($0.isSet ? "●" : "○")" }.joined(separator: " ")
  }

  public func figure() -> Figure {
    let rows = filters.map { filter in
      FigureTable.Row(
        [
          "\(filter.table)", "\(filter.level)",
          filter.isInRange
            ? (filter.probes.isEmpty ? "no filter" : Self.text(of: filter.probes))
            : "outside key range",
          filter.isInRange ? (filter.mayContain ? "possibly" : "absent") : "",
        ], role: filter.isInRange && filter.mayContain ? .accent : .dim)
    }
    let rate =
      measuredFalsePositiveRate.map { ByteText.decimal($0 * 100) + " %" } ?? "not measured"
    return .panel(
      Figure.Panel(
        title: "bloom", subject: key,
        facts: [
          "false positives \(rate)",
          "expected \(ByteText.decimal(expectedFalsePositiveRate * 100)) %",
        ],
        body: .table(
          FigureTable(
            [
              .init("table", alignsRight: true), .init("level", alignsRight: true),
              .init("bits tested"), .init("result"),
            ], rows: rows)), claim: claim))
  }

  public var claim: Claim? {
    guard let target, let read = target.read else { return nil }
    let asked = filters.filter(\.isInRange)
    let passed = asked.count(where: \.mayContain)
    let spared = asked.count - passed
    let total = filters.count
    let count =
      switch passed {
      case 0: "no SSTables"
      case total: total == 1 ? "the only SSTable" : "all \(total) SSTables"
      default: "\(passed) of \(total) SSTables"
      }
    let words =
      if filters.isEmpty {
        "there are no SSTables yet, so a lookup reads only the memtable"
      } else if spared > 0 {
        "a lookup reads \(count); Bloom filters rule out \(counted(spared, "SSTable")), "
          + "because a single unset bit proves that the key is absent"
      } else {
        "a lookup reads \(count)"
      }
    return Claim(
      words,
      shownBy: [
        .run(read),
        .inspect("readTableCount", of: "\(target.family).readpath", due: passed),
        .inspect("bloomNegativeCount", of: "\(target.family).readpath", due: spared),
      ])
  }
}

extension BloomFilter {
  /// The false positive rate, estimated from the fraction of bits set in each line.
  var falsePositiveRate: Double {
    let lineSize = Self.lineBitCount / 8
    let rates = stride(from: 0, to: bytes.count, by: lineSize).map { start in
      let ones = bytes[start..<start + lineSize].reduce(0) { $0 + $1.nonzeroBitCount }
      return Math.pow(Double(ones) / Double(Self.lineBitCount), Double(probeCount))
    }
    return rates.reduce(0, +) / Double(max(1, rates.count))
  }
}

extension LSMTree {
  /// Builds a view of each SSTable's Bloom filter probes for a key.
  /// - Parameters:
  ///   - end: the end of a range scan from `key`, whose keys all share the filter's prefix; nil for
  ///     a point lookup.
  ///   - target: identifies the view in the engine that owns the tree.
  public func bloomViewModel(
    _ key: [UInt8], to end: [UInt8]? = nil, target: ViewTarget? = nil, keyText: KeyText? = nil
  ) -> BloomViewModel {
    var filters: [BloomViewModel.FilterState] = []
    for (level, tables) in version.levels.enumerated() {
      for table in tables {
        let isInRange =
          end.map { table.properties.overlaps(from: key, to: $0) }
          ?? key.withUnsafeBytes { table.properties.covers($0) }
        filters.append(state(of: table, level: level, key, isInRange: isInRange))
      }
    }
    let counters = readCounters
    return BloomViewModel(
      key: (keyText ?? ByteText.key)(key), filters: filters, negatives: counters.bloomNegatives,
      truePositives: counters.bloomTruePositives, falsePositives: counters.bloomFalsePositives,
      expectedFalsePositiveRate: expectedFalsePositiveRate, target: target)
  }

  /// The mean rate of the filters on disk, which keep their bits when the setting changes. With no
  /// SSTables, it is the rate of the current setting.
  private var expectedFalsePositiveRate: Double {
    let rates = version.levels.joined().map { $0.filter?.falsePositiveRate ?? 1 }
    guard rates.isEmpty else { return rates.reduce(0, +) / Double(rates.count) }
    guard bloomBitsPerKey > 0 else { return 1 }
    return BloomFilter.expectedFalsePositiveRate(
      bitsPerKey: Double(bloomBitsPerKey),
      probeCount: BloomFilter.probeCount(bitsPerKey: bloomBitsPerKey))
  }

  /// Probes one table's filter. A table without a filter may contain any key.
  private func state(
    of table: SortedTable, level: Int, _ key: [UInt8], isInRange: Bool
  ) -> BloomViewModel.FilterState {
    let size = table.properties.filterPrefixSizeBytes
    let probes = key.prefix(size > 0 ? size : key.count).withUnsafeBytes { bytes in
      // An empty slice has no address. The substitute pointer is never read.
      let base = bytes.baseAddress ?? UnsafeRawPointer(pointReader)
      return table.filter?.probes(BloomFilter.hash(base, bytes.count)) ?? []
    }
    let bitCount = (table.filter?.bytes.count ?? 0) * 8
    return BloomViewModel.FilterState(
      table: table.number, level: level, sizeBytes: bitCount / 8,
      bitsPerKey: Double(bitCount) / Double(max(1, table.properties.entryCount)),
      filledFraction: Double(table.filter?.setBitCount ?? 0) / Double(max(1, bitCount)),
      probes: probes.map { BloomViewModel.Probe(bit: $0.bit, isSet: $0.isSet) },
      isInRange: isInRange)
  }
}
