import EngineAPI
import EngineHost
import Topologies

/// The clusters of one family in a data folder.
///
///     DIR/kv/                        the standalone data, unchanged while a cluster runs
///     DIR/kv.cluster/topology.json   {"version":1,"clusters":[{"folder":1,"settings":["raft"]}],
///                                     "checksum":4711}
///     DIR/kv.cluster/topology.spare  a copy of that list, for `\salvage` and `\reset`
///     DIR/kv.cluster/1/              the disk of that cluster's engine
///
/// The folder opens in the last cluster of the list, unless the list has `"standalone":true`. The
/// others were replaced by another `\topology` command, and resume when their own command is given
/// again.
///
/// Invariants:
/// 1. Replacing `topology.json` is the commit point of every change. A numbered folder that it
///    does not list has no effect, and a new cluster never takes its number.
/// 2. `topology.json` exists as long as a numbered folder has a cluster's files.
/// 3. The lock on `DIR/kv/` also protects these files, so the caller opens that disk first.
struct ClusterStore {
  struct Entry: Equatable {
    var folder: Int
    /// The words of the `\topology` command.
    var settings: [String]

    var topology: Topology? { try? Topology(parsing: settings) }
  }

  private typealias List = (entries: [Entry], isStandalone: Bool)

  private static let fileName = "topology.json"
  private static let spareName = "topology.spare"
  private static let version = 1

  private let tree: any FolderTree
  private let family: Family
  private var name: String { "\(family.name).cluster" }
  private var own: Subfolder { Subfolder(name, .replaced(#"topology\.(?:json|spare)"#), in: tree) }

  init(_ family: Family, in tree: any FolderTree) {
    self.tree = tree
    self.family = family
  }

  /// False if there are certainly no clusters. Creates and locks nothing.
  var exists: Bool { hasList || inventory.lists(name) || !storedNumbers.isEmpty }

  private var hasList: Bool { tree.contains("\(name)/\(Self.fileName)") }
  private var inventory: FolderInventory { FolderInventory(tree: tree) }

  /// Where a user finds the clusters' files.
  var fullPath: String { tree.fullPath(of: name) }

  /// The numbered folders that have a cluster's files, listed or not.
  var storedNumbers: [Int] {
    let names = (try? tree.folderNames(in: name)) ?? []
    return names.compactMap { name in Int(name).flatMap { "\($0)" == name ? $0 : nil } }.sorted()
      .filter { folder($0).hasFiles }
  }

  func folder(_ number: Int) -> Subfolder {
    Subfolder("\(name)/\(number)", StoredFiles(clusterOf: family), in: tree)
  }

  /// Reads the list of saved clusters.
  /// - Throws: if the list is damaged or has a newer format.
  func entries() throws(EngineError) -> [Entry] { try list().entries }

  /// The cluster that the folder opens in; nil if it opens in the standalone data.
  func current() throws(EngineError) -> Entry? {
    let list = try list()
    return list.isStandalone ? nil : list.entries.last
  }

  private func list() throws(EngineError) -> List { exists ? try read(Self.fileName) : ([], false) }

  /// The list, or else its copy; nil if neither can be read.
  private var readableList: List? {
    let list = try? list()
    let isRunnable = list?.entries.allSatisfy { (try? clustered(as: $0)) != nil } == true
    return isRunnable ? list : (try? read(Self.spareName)) ?? list
  }

  var readableEntries: [Entry]? { readableList?.entries }

  /// Whether the folder keeps its clusters, but opens in the standalone data.
  var isStandalone: Bool { readableList?.isStandalone == true }

  /// Adds the clusters of an earlier release to the ``FolderInventory``.
  func addToInventory() { if (try? entries())?.isEmpty == false { inventory.add(name) } }

  private func read(_ file: String) throws(EngineError) -> List {
    guard tree.contains(name) else { throw unreadable("is missing, with its folder") }
    let disk = try own.open(for: .reading)
    guard let bytes = try opening({ () throws(DiskError) in try disk.bytes(of: file) }) else {
      throw unreadable("is missing")
    }
    return try parse(bytes)
  }

  private func parse(_ bytes: [UInt8]) throws(EngineError) -> List {
    guard let json = try? JSON(parsing: bytes), let version = Self.integer(json["version"]) else {
      throw unreadable("is damaged")
    }
    guard version == Self.version else {
      throw unreadable(
        "has format version \(version), which this release cannot read", .unsupported)
    }
    guard case .array(let clusters)? = json["clusters"] else { throw unreadable("is damaged") }
    let entries = try clusters.map { (cluster) throws(EngineError) in
      guard let folder = Self.integer(cluster["folder"]), folder > 0,
        case .array(let words)? = cluster["settings"], words.allSatisfy({ $0.stringValue != nil })
      else { throw unreadable("is damaged") }
      return Entry(folder: folder, settings: words.compactMap(\.stringValue))
    }
    let isStandalone = json["standalone"] == .bool(true)
    // Earlier releases wrote no checksum, and an unknown topology gets an error of its own.
    guard
      [nil, Self.checksum(of: clusters, isStandalone)].contains(Self.integer(json["checksum"]))
        || entries.contains(where: { $0.topology == nil })
    else { throw unreadable("is damaged") }
    return (entries, isStandalone)
  }

  private static func checksum(of clusters: [JSON], _ isStandalone: Bool) -> Int {
    let text = JSON.array(clusters).serialized() + (isStandalone ? "standalone" : "")
    return Int(CRC32C.checksum(Array(text.utf8)))
  }

  private static func integer(_ json: JSON?) -> Int? {
    if case .number(let text)? = json { Int(text) } else { nil }
  }

  /// The family as the cluster of an entry runs it.
  func clustered(as entry: Entry) throws(EngineError) -> (Family, Topology) {
    guard let topology = entry.topology, let clustered = try? topology.replicating(family) else {
      let words = entry.settings.joined(separator: " ")
      throw unreadable("names the topology '\(words)', which this release cannot run", .unsupported)
    }
    return (clustered, topology)
  }

  /// The folder of a listed cluster.
  func folder(of entry: Entry) throws(EngineError) -> Subfolder {
    let folder = folder(entry.folder)
    // In an earlier release, one copy of an engine that had never been written to had no files.
    let mayBeEmpty = entry.topology?.storesOneCopy(of: family) == true && !inventory.lists(name)
    guard mayBeEmpty ? tree.contains(folder.path) : !folder.isBlank else {
      let problem = tree.contains(folder.path) ? "empty" : "missing"
      throw unreadable("lists the folder '\(entry.folder)', which is \(problem)")
    }
    return folder
  }

  /// Adds a cluster and makes it the current one. After an error, the list is unchanged.
  /// - Parameters:
  ///   - kept: the clusters that stay in the list; nil for all.
  ///   - fill: writes the cluster's files.
  func add<Result>(
    _ settings: [String], after kept: [Entry]? = nil,
    _ fill: (InventoryDisk) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let entries = if let kept { kept } else { try self.entries() }
    let isNew = !exists
    var entry = Entry(folder: 1, settings: settings)
    while entries.contains(where: { $0.folder == entry.folder })
      || tree.contains("\(name)/\(entry.folder)")
    {
      entry.folder += 1
    }
    let folder = folder(entry.folder)
    do throws(EngineError) {
      if isNew { try write([]) }
      let result = try fill(try folder.inventoried(try folder.open(for: .writing)))
      try write(entries + [entry])
      return result
    } catch {
      // The list may have been replaced before the error, and must never name a missing folder.
      if let listed = try? self.entries(), !listed.contains(entry) {
        try? folder.remove()
        if isNew { try? own.remove() }
      }
      throw error
    }
  }

  func write(_ entries: [Entry], isStandalone: Bool = false) throws(EngineError) {
    if entries.isEmpty { try inventory.remove(name) }
    let clusters = entries.map { entry in
      JSON.object([
        .init("folder", .int(entry.folder)),
        .init("settings", .array(entry.settings.map { .string($0) })),
      ])
    }
    var members: [JSON.Member] = [
      .init("version", .int(Self.version)), .init("clusters", .array(clusters)),
      .init("checksum", .int(Self.checksum(of: clusters, isStandalone))),
    ]
    if isStandalone { members.append(.init("standalone", .bool(true))) }
    let json = JSON.object(members)
    let (disk, bytes) = (try own.open(for: .writing), Array((json.serialized() + "\n").utf8))
    do throws(DiskError) { try disk.replace(Self.fileName, with: bytes) } catch {
      throw .device(error)
    }
    try? disk.replace(Self.spareName, with: bytes)
    if !entries.isEmpty { inventory.add(name) }
  }

  /// Makes the folder open in the standalone data, and keeps all files. If the list and its copy
  /// are lost, a new one starts.
  func leave() throws(EngineError) {
    do throws(EngineError) { _ = try list() } catch {
      guard error.category == .corruption else { throw error }
    }
    let entries = readableEntries ?? []
    try write(entries, isStandalone: !entries.isEmpty)
    if entries.isEmpty, storedNumbers.isEmpty { try? own.remove() }
  }

  /// Deletes some clusters. Without the current one, the folder opens in the standalone data.
  func remove(_ removed: [Entry]) throws(EngineError) {
    let kept = try entries().filter { !removed.contains($0) }
    guard !kept.isEmpty else { return try removeAll() }
    try write(kept, isStandalone: try current().map(removed.contains) ?? true)
    for entry in removed { try? folder(entry.folder).remove() }
  }

  /// Deletes the listed clusters, or those of all numbered folders if the list is damaged.
  func removeAll() throws(EngineError) {
    let numbers = (try? entries())?.map(\.folder) ?? storedNumbers
    try write([])
    // Files that cannot be deleted are harmless, because they are no longer listed.
    for number in numbers { try? folder(number).remove() }
    if storedNumbers.isEmpty { try? own.remove() }
  }

  private func unreadable(_ problem: String, _ category: EngineError.Category = .corruption)
    -> EngineError
  {
    let path = tree.fullPath(of: "\(name)/\(Self.fileName)")
    return EngineError(
      "open", category, "cannot open the saved \(family.name) cluster: \(path) \(problem)",
      hint: category == .corruption
        ? nil : "Use a newer release, or delete the data with `\\reset \(family.name)`.")
  }
}
