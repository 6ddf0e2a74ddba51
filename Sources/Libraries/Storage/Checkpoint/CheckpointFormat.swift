import Core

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

  /// Removes what a writer has left that failed: it takes room that may be what is missing.
  public func discard(on disk: any Disk) {
    do throws(DiskError) { try disk.remove(temporaryName) } catch {
      // The next one begins it anew.
    }
  }

  /// Removes the checkpoints that a newer one has made needless.
  public func remove(before lsn: UInt64, on disk: any Disk) throws(StorageError) {
    for old in try lsns(on: disk) where old < lsn {
      try onDisk { () throws(DiskError) in try disk.remove(fileName(lsn: old)) }
    }
  }
}
