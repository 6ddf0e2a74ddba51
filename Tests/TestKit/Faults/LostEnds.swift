import EngineAPI

/// Takes files away from a folder that was closed, or cuts them short, as half a copy does.
///
/// Each time opening must refuse it, or nothing of the contents may be missing.
/// - Parameter contents: opens an engine over a disk and says what is there.
/// - Returns: what went wrong first; nil if nothing did.
public func complaint<Contents: Equatable>(
  aboutLostEndsOf image: DiskImage, _ contents: (any Disk) throws -> Contents
) throws -> String? {
  let whole = try contents(MemoryDisk(image))
  for name in image.files.keys.sorted() {
    let bytes = image.files[name]?.bytes ?? []
    let sizes = [0, 1, 30, bytes.count / 2, bytes.count - 40, bytes.count - 13, bytes.count - 1]
    for size in [nil] + sizes.filter({ $0 >= 0 && $0 < bytes.count }).map(Optional.some) {
      var short = image
      short.files[name] = size.map { BlockedBytes(Array(bytes[..<$0])) }
      let found: Contents
      do { found = try contents(MemoryDisk(short)) } catch { continue }
      if found != whole {
        return "\(name) \(size.map { "cut to \($0) bytes" } ?? "missing") was not noticed"
      }
    }
  }
  return nil
}
