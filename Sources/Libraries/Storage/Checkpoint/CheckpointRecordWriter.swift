import Core

/// Writes a checkpoint thing by thing: a chunk holds things of one kind, behind the kind's number.
public struct CheckpointRecordWriter {
  private var file: CheckpointWriter
  private var body: [UInt8] = []
  private var kind: UInt8?

  public init(_ format: CheckpointFormat, lsn: UInt64, on disk: any Disk) throws(StorageError) {
    file = try CheckpointWriter(format, lsn: lsn, on: disk)
  }

  /// Adds a thing.
  /// - Parameter kind: nil in formats that know one kind only, and have no number for it.
  public mutating func add(_ kind: UInt8? = nil, _ write: (inout [UInt8]) -> Void)
    throws(StorageError)
  {
    if kind != self.kind || body.count >= CheckpointFormat.chunkSizeBytes {
      if !body.isEmpty { try file.write(&body) }
      self.kind = kind
      if let kind { body.append(kind) }
    }
    write(&body)
  }

  /// Ends the file and makes it durable, still under its temporary name.
  /// - Returns: its size.
  public mutating func finish() throws(StorageError) -> Int {
    if !body.isEmpty { try file.write(&body) }
    try file.finish()
    return file.sizeBytes
  }
}
