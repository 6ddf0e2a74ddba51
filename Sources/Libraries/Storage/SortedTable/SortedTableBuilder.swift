import EngineAPI

/// Writes an SSTable from entries added in sorted order. ``SortedTable`` reads the result, and
/// ``TableFormat`` defines the format.
///
/// Finished blocks are buffered and written in large chunks. The file is not a valid table until
/// ``finish(at:)`` returns.
final class SortedTableBuilder {
  struct Settings {
    var blockSizeBytes: Int
    var restartInterval: Int
    var bloomBitsPerKey: Int
    /// The length of the key prefix that the Bloom filter hashes; 0 for whole keys.
    var filterPrefixSizeBytes: Int
    var compressesBlocks: Bool
    var mergeRule: MergeRule

    init(_ options: LSMTreeOptions, bloomBitsPerKey: Int) {
      blockSizeBytes = options.blockSizeBytes
      restartInterval = options.restartInterval
      self.bloomBitsPerKey = bloomBitsPerKey
      compressesBlocks = options.compressesBlocks
      mergeRule = options.mergeRule
      filterPrefixSizeBytes =
        switch options.filterKey {
        case .wholeKey: 0
        case .prefix(let size): size
        }
    }
  }

  /// Buffered blocks are written to disk once they reach this size.
  static let writeSizeBytes = 256 << 10

  let number: UInt64
  private let file: any DiskFile
  private let settings: Settings
  private let state: UnsafeMutablePointer<TableBuilderState>
  private var rangeTombstones: [RangeTombstone] = []

  init(file: any DiskFile, number: UInt64, settings: Settings) {
    self.file = file
    self.number = number
    self.settings = settings
    state = .allocate(capacity: 1)
    state.initialize(to: TableBuilderState(number: number, settings: settings))
  }

  deinit {
    state.pointee.free()
    state.deinitialize(count: 1)
    state.deallocate()
  }

  /// The approximate file size so far.
  var sizeBytes: Int { state.pointee.sizeBytes }

  /// Adds an entry. Entries must be added in key order, and newest first within a key.
  @inline(__always)
  func add(
    _ key: UnsafeRawPointer, _ keyCount: Int, trailer: UInt64, _ value: UnsafeRawPointer,
    _ valueCount: Int
  ) throws(StorageError) {
    state.pointee.add(key, keyCount, trailer: trailer, value, valueCount)
    if state.pointee.pending.count >= Self.writeSizeBytes { try writePending() }
  }

  /// Adds a range tombstone. They must be added in the order that ``RangeTombstones`` defines.
  func add(_ tombstone: RangeTombstone) { rangeTombstones.append(tombstone) }

  /// Writes the metadata blocks and footer, and syncs the file. The caller must sync the directory.
  /// - Returns: the table's properties and file size.
  func finish(
    at timeMilliseconds: Int64
  ) throws(StorageError) -> (properties: TableProperties, sizeBytes: Int) {
    state.pointee.finishBlock(separatedFrom: nil)
    let filter = state.pointee.appendFilter()
    let ranges = state.pointee.append(rangeTombstones)
    let index = state.pointee.appendIndex()
    state.pointee.properties.createdAtMilliseconds = timeMilliseconds
    let properties = state.pointee.appendProperties()
    state.pointee.appendFooter([filter, ranges, index, properties])
    try writePending()
    try onDisk { () throws(DiskError) in try file.sync() }
    return (state.pointee.properties, state.pointee.writtenSizeBytes)
  }

  private func writePending() throws(StorageError) {
    let bytes = state.pointee.pending.bytes
    let offset = state.pointee.writtenSizeBytes
    try onDisk { () throws(DiskError) in try file.write(bytes, at: offset) }
    state.pointee.didWrite()
  }
}
