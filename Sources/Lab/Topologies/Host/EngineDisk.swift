import EngineAPI

/// The disk of one engine on a node. It rejects writes once the engine is detached from the node.
///
/// A client can still hold a session of an engine whose node has crashed or reopened its data.
/// Closing that session must not write to the files of the node's next engine.
final class EngineDisk: Disk {
  private let disk: any Disk
  private let isAttached: () -> Bool

  init(_ disk: any Disk, isAttached: @escaping () -> Bool) {
    (self.disk, self.isAttached) = (disk, isAttached)
  }

  func names() throws(DiskError) -> [String] { try disk.names() }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    try expectAttached(.open, name)
    return File(try disk.open(name, create: create), name, self)
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    try expectAttached(.rename, name)
    try disk.rename(name, to: newName)
  }

  func remove(_ name: String) throws(DiskError) {
    try expectAttached(.remove, name)
    try disk.remove(name)
  }

  func syncNames() throws(DiskError) {
    try expectAttached(.syncNames, "")
    try disk.syncNames()
  }

  func image() throws(DiskError) -> DiskImage { try disk.image() }

  func imageAfterCrash() throws(DiskError) -> DiskImage { try disk.imageAfterCrash() }

  func restore(_ image: DiskImage) throws(DiskError) {
    try expectAttached(.restore, "")
    try disk.restore(image)
  }

  func crash() throws(DiskError) {
    throw DiskError(.refused, .crash, file: "", reason: "a node's disk crashes only with its node")
  }

  private func expectAttached(_ operation: DiskError.Operation, _ name: String) throws(DiskError) {
    guard !isAttached() else { return }
    throw DiskError(.refused, operation, file: name, reason: "the node has stopped")
  }

  private final class File: DiskFile {
    private let file: any DiskFile
    private let name: String
    private let disk: EngineDisk

    init(_ file: any DiskFile, _ name: String, _ disk: EngineDisk) {
      (self.file, self.name, self.disk) = (file, name, disk)
    }

    var sizeBytes: Int { get throws(DiskError) { try file.sizeBytes } }

    func read(at offset: Int, count: Int) throws(DiskError) -> [UInt8] {
      try file.read(at: offset, count: count)
    }

    func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(DiskError) {
      try disk.expectAttached(.write, name)
      try file.write(bytes, at: offset)
    }

    func truncate(toSizeBytes size: Int) throws(DiskError) {
      try disk.expectAttached(.truncate, name)
      try file.truncate(toSizeBytes: size)
    }

    func sync() throws(DiskError) {
      try disk.expectAttached(.sync, name)
      try file.sync()
    }
  }
}
