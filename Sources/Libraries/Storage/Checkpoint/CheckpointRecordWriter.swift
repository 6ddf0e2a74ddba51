import EngineAPI

/// Writes a checkpoint under its temporary name. Records are grouped into chunks; a chunk holds
/// records of one kind and starts with that kind's number. The layout is in ``CheckpointFormat``.
public struct CheckpointRecordWriter {
  private let file: any DiskFile
  private var sizeBytes: Int
  private var body: [UInt8] = []
  private var kind: UInt8?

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

  /// Adds a record, starting a new chunk if the kind changes or the current chunk is full.
  /// - Parameter kind: nil in formats that have only one kind of chunk.
  public mutating func add(_ kind: UInt8? = nil, _ write: (inout [UInt8]) -> Void)
    throws(StorageError)
  {
    if kind != self.kind || body.count >= CheckpointFormat.chunkSizeBytes {
      try endChunk()
      self.kind = kind
      if let kind { body.append(kind) }
    }
    write(&body)
  }

  /// Writes the current chunk, unless it is empty: an empty chunk marks the end of the file.
  public mutating func endChunk() throws(StorageError) {
    guard !body.isEmpty else { return }
    var head: [UInt8] = []
    head.append(littleEndian: UInt32(body.count))
    head.append(littleEndian: CRC32C.checksum(body))
    do throws(DiskError) {
      try file.write(head, at: sizeBytes)
      try file.write(body, at: sizeBytes + head.count)
    } catch { throw .device(error) }
    sizeBytes += head.count + body.count
    body.removeAll(keepingCapacity: true)
    kind = nil
  }

  /// Writes the end marker and syncs the file, which keeps its temporary name.
  /// - Returns: the size of the file.
  public mutating func finish() throws(StorageError) -> Int {
    try endChunk()
    try onDisk { () throws(DiskError) in
      try file.write([UInt8](repeating: 0, count: 8), at: sizeBytes)
      try file.sync()
    }
    return sizeBytes + 8
  }
}
