import EngineAPI

/// A checkpoint file that recovery has loaded.
public struct Checkpoint: Sendable {
  /// The position in the log at which replay starts.
  public let lsn: UInt64
  public let fileName: String
  public let sizeBytes: Int
}

/// How a family's checkpoints are called and marked. Each holds everything at one LSN of the log,
/// in one file `<name>-<LSN, 16 hexadecimal digits>`.
///
/// A file is written under another name, synced, and renamed: the rename is the step from one
/// checkpoint to the next. So one that is there is whole, and one that does not read is damaged.
///
/// | field | |
/// | --- | --- |
/// | magic | 8 bytes, the last of them the format's number: `LOUPESQ1` |
/// | LSN | 8 bytes, little-endian: the log goes on from here |
/// | chunks | each: size of its body (4 bytes), CRC32C of the body (4 bytes), body; the last has size 0 |
///
/// **Source:** the idea of Redis's RDB; the chunks' checksums name the place of damage.
public struct CheckpointFormat: Sendable {
  /// A body is written when it is as large as this.
  public static let chunkSizeBytes = 256 << 10

  /// What a checkpoint is called, in messages too: `snapshot`.
  public let name: String
  let magic: [UInt8]
  /// The magics that are read: an earlier one differs in its last character.
  private let readableNumbers: ClosedRange<UInt8>

  /// - Parameters:
  ///   - magic: of what is written, 8 ASCII characters.
  ///   - earliest: the number of the first format that is read, too; nil for no other.
  public init(name: String, magic: String, readingFrom earliest: Int? = nil) {
    precondition(magic.utf8.count == 8, "a magic has 8 bytes")
    self.name = name
    self.magic = Array(magic.utf8)
    let own = self.magic[7]
    readableNumbers = (earliest.map { UInt8(ascii: "0") + UInt8($0) } ?? own)...own
  }

  var temporaryName: String { "temporary-" + name }

  /// The name of the file that holds everything at an LSN.
  public func fileName(lsn: UInt64) -> String { name + "-" + Hexadecimal.text(of: lsn) }

  /// The LSN in a file's name; nil if it is no checkpoint of this format.
  func lsn(ofFile file: String) -> UInt64? {
    let prefix = name + "-"
    guard file.hasPrefix(prefix), file.utf8.count == prefix.utf8.count + 16 else { return nil }
    return UInt64(file.dropFirst(prefix.count), radix: 16)
  }

  func header(lsn: UInt64) -> [UInt8] {
    var header = magic
    header.append(littleEndian: lsn)
    return header
  }

  /// Whether a file that begins so is a checkpoint at an LSN, in a format that is read.
  func reads(_ header: [UInt8], lsn: UInt64) -> Bool {
    var expected = self.header(lsn: lsn)
    guard header.count == expected.count, readableNumbers.contains(header[7]) else { return false }
    expected[7] = header[7]
    return header == expected
  }

  /// The version of a later release: the magic's last character is the format's number.
  func laterVersion(in header: [UInt8]) -> Int? {
    guard header.count > 8, header.prefix(7) == magic.prefix(7), let own = magic.last,
      header[7] > own, header[7] <= UInt8(ascii: "9")
    else { return nil }
    return Int(header[7] - UInt8(ascii: "0"))
  }

  private func lsns(on disk: any Disk) throws(StorageError) -> [UInt64] {
    try onDisk { () throws(DiskError) in try disk.names().compactMap(lsn(ofFile:)) }
  }

  /// The LSN of the newest checkpoint; nil if there is none.
  public func newest(on disk: any Disk) throws(StorageError) -> UInt64? {
    try lsns(on: disk).max()
  }

  /// Gives the file that was written last its name. From here on it counts.
  public func publish(lsn: UInt64, on disk: any Disk) throws(StorageError) {
    try onDisk { () throws(DiskError) in
      try disk.rename(temporaryName, to: fileName(lsn: lsn))
      try disk.syncNames()
    }
  }

  /// Writes and publishes a checkpoint. After an error, the temporary file is removed.
  /// - Returns: its size.
  @discardableResult
  public func write(
    lsn: UInt64, on disk: any Disk,
    _ contents: (inout CheckpointRecordWriter) throws(StorageError) -> Void
  ) throws(StorageError) -> Int {
    do throws(StorageError) {
      var writer = try CheckpointRecordWriter(self, lsn: lsn, on: disk)
      try contents(&writer)
      let sizeBytes = try writer.finish()
      try publish(lsn: lsn, on: disk)
      return sizeBytes
    } catch {
      // If this fails too, the next checkpoint overwrites the file.
      try? disk.remove(temporaryName)
      throw error
    }
  }

  /// Reads the newest checkpoint; nil if there is none.
  /// - Parameters:
  ///   - begin: runs before the first chunk.
  ///   - apply: receives each chunk. A `RecordFault` is reported as corruption of the file.
  public func loadNewest(
    on disk: any Disk, begin: (Checkpoint) -> Void = { _ in }, apply: ([UInt8]) throws -> Void
  ) throws(StorageError) -> Checkpoint? {
    guard let lsn = try newest(on: disk) else { return nil }
    var reader = try CheckpointReader(self, lsn: lsn, on: disk)
    let checkpoint = Checkpoint(
      lsn: lsn, fileName: fileName(lsn: lsn), sizeBytes: try reader.fileSizeBytes)
    begin(checkpoint)
    while let body = try reader.next() {
      do { try apply(body) } catch { throw StorageError(replaying: error, reader.damage) }
    }
    return checkpoint
  }

  /// Removes the checkpoints that a newer one has made needless.
  public func remove(before lsn: UInt64, on disk: any Disk) throws(StorageError) {
    for old in try lsns(on: disk) where old < lsn {
      try onDisk { () throws(DiskError) in try disk.remove(fileName(lsn: old)) }
    }
  }
}
