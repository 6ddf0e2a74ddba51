import Core

/// Writes a checkpoint chunk by chunk, under its temporary name.
public struct CheckpointWriter {
  private let file: any DiskFile
  public private(set) var sizeBytes: Int

  public init(_ format: CheckpointFormat, lsn: UInt64, on disk: any Disk) throws(StorageError) {
    let header = format.header(lsn: lsn)
    file = try onDisk { () throws(DiskError) in
      let file = try disk.open(format.temporaryName, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(header, at: 0)
      return file
    }
    sizeBytes = header.count
  }

  /// Writes a body that is not empty, and empties it.
  public mutating func write(_ body: inout [UInt8]) throws(StorageError) {
    precondition(!body.isEmpty, "an empty chunk ends the file")
    var head: [UInt8] = []
    head.append(littleEndian: UInt32(body.count))
    head.append(littleEndian: CRC32C.checksum(body))
    do throws(DiskError) {
      try file.write(head, at: sizeBytes)
      try file.write(body, at: sizeBytes + head.count)
    } catch { throw .device(error) }
    sizeBytes += head.count + body.count
    body.removeAll(keepingCapacity: true)
  }

  /// Ends the file and makes it durable.
  public mutating func finish() throws(StorageError) {
    try onDisk { () throws(DiskError) in
      try file.write([UInt8](repeating: 0, count: 8), at: sizeBytes)
      try file.sync()
    }
    sizeBytes += 8
  }
}

/// Reads a checkpoint chunk by chunk.
public struct CheckpointReader {
  private let name: String
  private let file: any DiskFile
  /// How much has been read.
  public private(set) var offset: Int
  /// Where the newest body begins.
  private var bodyOffset = 0

  public init(_ format: CheckpointFormat, lsn: UInt64, on disk: any Disk) throws(StorageError) {
    let name = format.fileName(lsn: lsn)
    let headerSize = format.header(lsn: lsn).count
    let (file, header) = try onDisk { () throws(DiskError) in
      let file = try disk.open(name, create: false)
      return (file, try file.read(at: 0, count: headerSize))
    }
    guard format.reads(header, lsn: lsn) else {
      if let version = format.laterVersion(in: header) {
        throw .later(file: name, format: version)
      }
      throw .damaged(
        file: name, offset: 0, reason: "the header is not that of a \(format.name) of this name")
    }
    self.name = name
    self.file = file
    offset = header.count
  }

  /// The size of the whole file.
  public var fileSizeBytes: Int {
    get throws(StorageError) { try onDisk { () throws(DiskError) in try file.sizeBytes } }
  }

  /// The next chunk's body; nil at the end.
  public mutating func next() throws(StorageError) -> [UInt8]? {
    let head = try read(8, at: offset)
    guard head.count == 8 else { throw damage("the file ends before its last chunk", at: offset) }
    let number = { (place: Int) in
      head[place..<place + 4].reversed().reduce(0) { $0 << 8 | Int($1) }
    }
    bodyOffset = offset + 8
    let body = try read(number(0), at: bodyOffset)
    guard body.count == number(0), Int(CRC32C.checksum(body)) == number(4) else {
      throw damage("a chunk's checksum is wrong", at: offset)
    }
    offset = bodyOffset + body.count
    return body.isEmpty ? nil : body
  }

  private func read(_ count: Int, at offset: Int) throws(StorageError) -> [UInt8] {
    try onDisk { () throws(DiskError) in try file.read(at: offset, count: count) }
  }

  private func damage(_ reason: String, at offset: Int) -> StorageError {
    .damaged(file: name, offset: offset, reason: reason)
  }

  /// What is wrong in the body that was read last.
  /// - Parameter offset: in that body.
  public func damage(inBodyAt offset: Int, reason: String) -> StorageError {
    damage(reason, at: bodyOffset + offset)
  }
}
