import EngineAPI

/// Removes or truncates each file of a cleanly closed data directory, as an incomplete copy would.
///
/// In each case, opening must either fail or return the complete contents.
/// - Parameter contents: opens an engine on a disk and returns its contents.
/// - Returns: the first failure, or nil if there was none.
public func undetectedTruncation<Contents: Equatable>(
  in image: DiskImage, _ contents: (any Disk) throws -> Contents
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
