import EngineAPI
import EngineHost
import Topologies

/// The clusters of one family in a data folder.
///
///     DIR/kv/                        the standalone data, unchanged while a cluster runs
///     DIR/kv.cluster/topology.json   {"version":1,"clusters":[{"folder":1,"settings":["raft"]}]}
///     DIR/kv.cluster/1/              the disk of that cluster's engine
///
/// The folder opens in the last cluster of the list. The others were replaced by another
/// `\topology` command, and resume when their own command is given again.
///
/// Invariants:
/// 1. Replacing `topology.json` is the commit point of every change. A numbered folder that it
///    does not list has no effect.
/// 2. `topology.json` exists as long as a numbered folder does.
/// 3. The lock on `DIR/kv/` also protects these files, so the caller opens that disk first.
struct ClusterStore {
  struct Entry: Equatable {
    var folder: Int
    /// The words of the `\topology` command.
    var settings: [String]

    var topology: Topology? { try? Topology(parsing: settings) }
  }

  private static let fileName = "topology.json"
  private static let version = 1

  private let folders: DiskProvider.Subfolders
  private let family: String
  private var name: String { "\(family).cluster" }

  /// Fails for in-memory disks, which store no clusters.
  init?(_ family: Family, on disks: DiskProvider) {
    guard let folders = disks.subfolders else { return nil }
    (self.folders, self.family) = (folders, family.name)
  }

  /// False if there are certainly no clusters. Creates and locks nothing.
  var exists: Bool { folders.contains(name) }

  /// Reads the list of saved clusters.
  /// - Throws: if the list is damaged or has a newer format.
  func entries() throws(EngineError) -> [Entry] {
    guard exists else { return [] }
    let bytes: [UInt8]?
    let hasFolders: Bool
    do throws(DiskError) {
      let disk = try folders.open(name)
      bytes = try disk.bytes(of: Self.fileName)
      hasFolders = try disk.names().contains { Int($0) != nil }
    } catch { throw .cannotOpen(error) }
    if let bytes { return try parse(bytes) }
    guard !hasFolders else { throw unreadable("is missing") }
    return []
  }

  private func parse(_ bytes: [UInt8]) throws(EngineError) -> [Entry] {
    guard let json = try? JSON(parsing: bytes), let version = Self.integer(json["version"]) else {
      throw unreadable("is damaged")
    }
    guard version == Self.version else {
      throw unreadable(
        "has format version \(version), which this release cannot read", .unsupported)
    }
    guard case .array(let clusters)? = json["clusters"] else { throw unreadable("is damaged") }
    return try clusters.map { (cluster) throws(EngineError) in
      guard let folder = Self.integer(cluster["folder"]), folder > 0,
        case .array(let words)? = cluster["settings"], words.allSatisfy({ $0.stringValue != nil })
      else { throw unreadable("is damaged") }
      return Entry(folder: folder, settings: words.compactMap(\.stringValue))
    }
  }

  private static func integer(_ json: JSON?) -> Int? {
    if case .number(let text)? = json { Int(text) } else { nil }
  }

  /// The family as the cluster of an entry runs it.
  func clustered(_ single: Family, as entry: Entry) throws(EngineError) -> (Family, Topology) {
    guard let topology = entry.topology, let family = try? topology.replicating(single) else {
      let words = entry.settings.joined(separator: " ")
      throw unreadable("names the topology '\(words)', which this release cannot run", .unsupported)
    }
    return (family, topology)
  }

  /// The disk of a listed cluster.
  func disk(of entry: Entry) throws(EngineError) -> any Disk {
    guard folders.contains(path(of: entry)) else {
      throw unreadable("lists the folder '\(entry.folder)', which is missing")
    }
    do throws(DiskError) { return try folders.open(path(of: entry)) } catch {
      throw .cannotOpen(error)
    }
  }

  /// Adds a cluster and makes it the current one. After an error, the list is unchanged.
  /// - Parameter fill: writes the cluster's files.
  func add<Result>(_ settings: [String], _ fill: (any Disk) throws(EngineError) -> Result)
    throws(EngineError) -> Result
  {
    let entries = try entries()
    var entry = Entry(folder: 1, settings: settings)
    while entries.contains(where: { $0.folder == entry.folder }) { entry.folder += 1 }
    do throws(EngineError) {
      if entries.isEmpty { try write([]) }
      let disk: any Disk
      do throws(DiskError) {
        try folders.remove(path(of: entry))
        disk = try folders.open(path(of: entry))
      } catch { throw .cannotOpen(error) }
      let result = try fill(disk)
      try write(entries + [entry])
      return result
    } catch {
      // The list may have been replaced before the error, and must never name a missing folder.
      if (try? self.entries()) == entries {
        try? folders.remove(path(of: entry))
        if entries.isEmpty { try? removeAll() }
      }
      throw error
    }
  }

  func write(_ entries: [Entry]) throws(EngineError) {
    let clusters = entries.map { entry in
      JSON.object([
        .init("folder", .int(entry.folder)),
        .init("settings", .array(entry.settings.map { .string($0) })),
      ])
    }
    let json = JSON.object([
      .init("version", .int(Self.version)), .init("clusters", .array(clusters)),
    ])
    do throws(DiskError) {
      try folders.open(name).replace(Self.fileName, with: Array((json.serialized() + "\n").utf8))
    } catch { throw .device(error) }
  }

  /// Deletes all clusters, even if the list is damaged.
  func removeAll() throws(EngineError) {
    try write([])
    // Files that cannot be deleted are harmless, because they are no longer listed.
    do throws(DiskError) {
      for folder in try folders.open(name).names() where folder != Self.fileName {
        try folders.remove("\(name)/\(folder)")
      }
      try folders.remove(name)
    } catch {}
  }

  private func path(of entry: Entry) -> String { "\(name)/\(entry.folder)" }

  private func unreadable(_ problem: String, _ category: EngineError.Category = .corruption)
    -> EngineError
  {
    EngineError(
      "open", category,
      "cannot open the saved \(family) cluster: \(name)/\(Self.fileName) \(problem)",
      hint: (category == .corruption ? "Restore the folder from a backup" : "Use a newer release")
        + ", or delete the cluster and its data with `\\topology \(family) standalone`.")
  }
}
