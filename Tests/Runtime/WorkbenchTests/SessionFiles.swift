import EngineAPI
import EngineHost
import Foundation
import Shell

@testable import Workbench
@testable import loupe

/// Files in memory, and real data folders that also hold a user's files.
final class SessionFiles: FileStore {
  /// Names that resemble Loupe's own.
  private static let foreignFiles = [
    "schema.sql", "app.log", "old.index", "wal-notes", "wal-0000000000000000.bak", "log-2026",
    "checkpoint-final", "table-00000001.csv", "pages-1.pdf", "@cluster.orig", "@n1-notes.txt",
    "n1.txt", "n2-data-notes", "inventory-2026.csv", "car.damaged", "topology.json.bak", ".hidden",
    "restored/wal-0000000000000000", "restoring/log-0000000000000000", "migrations/1.sql",
    "2026/report.txt",
  ]
  private static let foreignLinks = [
    "link": "elsewhere/keep.txt", "folder-link": "elsewhere", "9": "elsewhere",
    "dangling": "nothing",
  ]

  var texts = ["parts.csv": "id,name\n1,bolt\n2,nut\n"]
  private(set) lazy var root = ScratchFolder()
  /// The user's entries, by path.
  private var foreign: [String: ScratchFolder.Entry] = [:]

  func open(_ path: String) throws(EngineError) -> any InputSource {
    guard let text = texts[path] else { throw .usage("there is no file '\(path)'") }
    return MemoryInput(text)
  }

  func create(_ path: String) -> any TextOutput { TextBuffer() }

  func paths(startingWith prefix: String) -> [String] { [] }

  func createFolder(_ path: String) throws(EngineError) -> DataFolder {
    var folder = try Workspace.create("\(root.path)/\(path)")
    folder.path = path
    return folder
  }

  /// A folder that does not exist yet gets an empty database.
  func openFolder(_ path: String) -> DataFolder {
    if root[path] == nil { root["\(path)/kv/log-0000000000000000"] = .file(Data()) }
    return DataFolder(path: path, tree: Workspace(path: "\(root.path)/\(path)"))
  }

  /// Puts files, subfolders and symbolic links of the user's at every level of a data folder. Those
  /// that are there already get new contents, as if the user had edited them.
  func addForeignFiles(to folder: String, families: [String]) {
    var added: [String: ScratchFolder.Entry] = [:]
    let contents = ScratchFolder.Entry.file(Data("edit \(foreign.count) \(folder)".utf8))
    for name in ["keep.txt", "log-0000000000000000", "wal-0000000000000000", "@cluster"] {
      added["elsewhere/\(name)"] = contents
    }
    let clusters = families.flatMap { family in
      (1...4).map { "/\(family).cluster/\($0)" }.filter { root[folder + $0] != nil }
    }
    for level in [""] + families.flatMap({ ["/\($0)", "/\($0).cluster"] }) + clusters {
      for name in Self.foreignFiles { added["\(folder)\(level)/\(name)"] = contents }
      for (name, target) in Self.foreignLinks {
        added["\(folder)\(level)/\(name)"] = .link("\(root.path)/\(target)")
      }
    }
    for (path, entry) in added { (root[path], foreign[path]) = (entry, entry) }
  }

  /// The user's entries that are no longer byte for byte the same.
  var changedForeignFiles: [String] { foreign.filter { root[$0.key] != $0.value }.keys.sorted() }
}

extension Workbench {
  /// Closes the engines, and lets them be freed with their locks, as the end of the process does.
  func endProcess() throws {
    defer { for host in engines.slots.flatMap(\.hosts.values) { host.dropSessions() } }
    try close()
  }
}
