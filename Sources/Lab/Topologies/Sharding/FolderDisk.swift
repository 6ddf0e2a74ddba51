import EngineAPI

/// The files of a disk whose names begin alike, as a disk of their own: several shards keep their
/// files in one folder.
final class FolderDisk: Disk {
  private let disk: any Disk
  private let prefix: String

  init(_ prefix: String, of disk: any Disk) { (self.prefix, self.disk) = (prefix, disk) }

  func names() throws(DiskError) -> [String] {
    try disk.names().filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
  }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    try disk.open(prefix + name, create: create)
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    try disk.rename(prefix + name, to: prefix + newName)
  }

  func remove(_ name: String) throws(DiskError) { try disk.remove(prefix + name) }

  func syncNames() throws(DiskError) { try disk.syncNames() }

  func image() throws(DiskError) -> DiskImage { own(try disk.image()) }

  private func own(_ image: DiskImage) -> DiskImage {
    var own = DiskImage()
    for (name, content) in image.files where name.hasPrefix(prefix) {
      own.files[String(name.dropFirst(prefix.count))] = content
    }
    return own
  }

  /// Files of others may be open, so it writes its own one by one.
  func restore(_ image: DiskImage) throws(DiskError) {
    for name in try names() where image.files[name] == nil { try remove(name) }
    for name in image.files.keys.sorted() {
      guard let content = image.files[name] else { continue }
      let file = try open(name, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(content.read(at: 0, count: content.count), at: 0)
      try file.sync()
    }
    try syncNames()
  }

  /// Loses what was not synced, and leaves the files of others as they are.
  func crash() throws(DiskError) { try restore(own(try disk.imageAfterCrash())) }

  func imageAfterCrash() throws(DiskError) -> DiskImage { own(try disk.imageAfterCrash()) }
}
