/// The options for a lookup or an iterator.
public struct ReadOptions {
  /// The read view to read from; nil to see all writes.
  public var view: ReadView?
  /// The inclusive lower bound of an iterator's keys.
  public var lowerBound: [UInt8]?
  /// The exclusive upper bound of an iterator's keys.
  public var upperBound: [UInt8]?
  /// With ``FilterKey/prefix(sizeBytes:)``: the prefix shared by all wanted keys. Tables whose
  /// Bloom filter rules it out are skipped.
  public var filterPrefix: [UInt8]?
  /// Whether to return deleted and expired keys instead of skipping and counting them.
  public var includesTombstones = false
  /// Whether blocks read from disk are added to the block cache.
  public var fillsCache = true

  public init() {}

  /// Creates options for a scan of `lowerBound ..< upperBound`.
  public init(from lowerBound: [UInt8]?, to upperBound: [UInt8]?) {
    self.lowerBound = lowerBound
    self.upperBound = upperBound
  }
}

/// A consistent snapshot of a tree as of one write, readable for as long as it is referenced.
///
/// Compactions keep every version that an open read view can see. Release the last reference to
/// close it.
public final class ReadView {
  /// The highest sequence number that is visible in this view.
  public let sequence: UInt64
  private let registry: ReadViewRegistry

  init(sequence: UInt64, registry: ReadViewRegistry) {
    self.sequence = sequence
    self.registry = registry
    registry.add(sequence)
  }

  deinit { registry.remove(sequence) }
}

/// Tracks the sequence numbers of a tree's open read views.
final class ReadViewRegistry {
  private var counts: [UInt64: Int] = [:]

  func add(_ sequence: UInt64) { counts[sequence, default: 0] += 1 }

  func remove(_ sequence: UInt64) {
    let count = (counts[sequence] ?? 0) - 1
    counts[sequence] = count > 0 ? count : nil
  }

  /// The distinct sequence numbers, in ascending order.
  var sequences: [UInt64] { counts.keys.sorted() }
}
