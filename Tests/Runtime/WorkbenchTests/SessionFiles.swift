import EngineAPI
import EngineHost
import Shell
import Workbench

/// Files and data folders in memory. The workbench treats the folders as persistent.
final class SessionFiles: FileStore {
  var texts = ["parts.csv": "id,name\n1,bolt\n2,nut\n"]
  private var disks: [String: MemoryDisk] = [:]

  func open(_ path: String) throws(EngineError) -> any InputSource {
    guard let text = texts[path] else { throw .usage("there is no file '\(path)'") }
    return MemoryInput(text)
  }

  func create(_ path: String) -> any TextOutput { TextBuffer() }

  func paths(startingWith prefix: String) -> [String] { [] }

  func createFolder(_ path: String) -> DataFolder { openFolder(path) }

  func openFolder(_ path: String) -> DataFolder {
    let subfolders = DiskProvider.Subfolders(
      open: { self.disk("\(path)/\($0)/") }, contains: { self.disks["\(path)/\($0)/"] != nil },
      remove: { name in self.disks = self.disks.filter { !$0.key.hasPrefix("\(path)/\(name)/") } })
    return DataFolder(
      path: path,
      disks: DiskProvider(isInMemory: false, subfolders: subfolders, open: subfolders.open),
      familyNames: Set(FamilyScript.all.map(\.name).filter(subfolders.contains)))
  }

  private func disk(_ path: String) -> MemoryDisk {
    let disk = disks[path] ?? MemoryDisk()
    disks[path] = disk
    return disk
  }
}
