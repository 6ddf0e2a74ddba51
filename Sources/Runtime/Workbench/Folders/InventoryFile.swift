import EngineAPI

/// An open file of an ``InventoryDisk``, which it informs of each change.
final class InventoryFile: DiskFile {
  /// A file's current name, shared by all its handles; nil once it is removed or replaced.
  final class Link {
    var name: String?

    init(_ name: String) { self.name = name }
  }

  private let file: any DiskFile
  private let link: Link
  private let disk: InventoryDisk

  init(_ file: any DiskFile, _ link: Link, on disk: InventoryDisk) {
    (self.file, self.link, self.disk) = (file, link, disk)
  }

  var sizeBytes: Int { get throws(DiskError) { try file.sizeBytes } }

  func read(at offset: Int, count: Int) throws(DiskError) -> [UInt8] {
    try file.read(at: offset, count: count)
  }

  func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(DiskError) {
    if let name = link.name { try disk.willChange(name, from: offset) }
    try file.write(bytes, at: offset)
    if let name = link.name, !bytes.isEmpty { disk.didWrite(bytes, to: name, at: offset) }
  }

  func truncate(toSizeBytes size: Int) throws(DiskError) {
    if let name = link.name { try disk.willTruncate(file, named: name, to: size) }
    try file.truncate(toSizeBytes: size)
  }

  func sync() throws(DiskError) {
    try file.sync()
    if let name = link.name { disk.didSync(file, named: name) }
  }
}
