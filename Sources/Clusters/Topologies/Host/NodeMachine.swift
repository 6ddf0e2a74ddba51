import EngineAPI
import Simulation

/// The machine of one node in a ``Cluster``: its disk and its clock.
package final class NodeMachine: TimeSource {
  private static let generationName = "generation"
  private static let writerName = "writer"

  /// The zero-based node number.
  package let id: Int
  /// All files of the node. `\stop` discards their unsynced writes.
  package let disk: FolderDisk
  package internal(set) var hasLeft = false
  /// Increases when the node closes its clients' connections.
  package internal(set) var connectionEpoch = 0
  /// Whether `\partition` has separated the node from the clients.
  var isCutFromClients = false
  /// The messages for subscribers that wait for the end of that partition.
  var heldPushes: [EngineEvent] = []
  var hasPower = true
  private var engineEpoch = 0
  private var isGenerationChecked = false
  private let network: ClusterNetwork
  private let stopwatch: any TimeSource

  init(_ id: Int, disk: FolderDisk, _ network: ClusterNetwork, stopwatch: any TimeSource) {
    (self.id, self.network, self.stopwatch) = (id, network, stopwatch)
    self.disk = disk
  }

  package var name: String { "n\(id + 1)" }
  /// Whether packets pass between the node and the clients.
  var isReachable: Bool { hasPower && !isCutFromClients }
  package var nowMilliseconds: Int64 { network.milliseconds(at: id) }
  package var monotonicNanoseconds: UInt64 { stopwatch.monotonicNanoseconds }

  /// The part of ``disk`` for the node's engine. It refuses writes after the node has stopped, and
  /// after ``replaceData(with:)`` or ``detachEngines()``.
  package func dataDisk() throws(EngineError) -> any Disk {
    let epoch = engineEpoch
    let data = FolderDisk("data\(try generation())-", of: disk)
    data.isAttached = { [weak self] in self?.engineEpoch == epoch }
    return data
  }

  /// Disconnects all engines opened so far from the disk, before another one is opened.
  package func detachEngines() { engineEpoch += 1 }

  /// Makes all files durable.
  package func sync() throws(EngineError) {
    do throws(DiskError) {
      for name in try disk.names() { try disk.open(name, create: false).sync() }
      try disk.syncNames()
    } catch { throw .device(error) }
  }

  /// The contents of ``dataDisk()`` that would survive a crash.
  func dataAfterCrash() throws(EngineError) -> DiskImage {
    try filesAfterCrash(withPrefix: "data\(try generation())-")
  }

  func filesAfterCrash(withPrefix prefix: String) throws(EngineError) -> DiskImage {
    do throws(DiskError) {
      let files = try disk.imageAfterCrash().files.filter { $0.key.hasPrefix(prefix) }
      return DiskImage(
        files: Dictionary(files.map { (String($0.key.dropFirst(prefix.count)), $0.value) }) { $1 })
    } catch { throw .device(error) }
  }

  /// Replaces the files of ``dataDisk()`` atomically and durably, as a base backup or a full
  /// resynchronization does. The node's engine must be reopened afterward.
  package func replaceData(with image: DiskImage) throws(EngineError) {
    let old = try generation()
    detachEngines()
    do throws(DiskError) {
      try FolderDisk("data\(old + 1)-", of: disk).restore(image)
      try disk.replace(Self.generationName, with: Array("\(old + 1)".utf8))
      try FolderDisk("data\(old)-", of: disk).restore(DiskImage())
    } catch { throw .device(error) }
  }

  /// The number in the names of the engine's files. The files of a neighboring generation remain if
  /// ``replaceData(with:)`` is interrupted. Any others show that the number is wrong.
  private func generation() throws(EngineError) -> Int {
    if isGenerationChecked { return try number(in: Self.generationName) ?? 0 }
    let stored = try? number(in: Self.generationName)
    let found = Set(try names().compactMap(Self.generation(ofFile:)))
    let isPlausible =
      found.isEmpty || found.contains(stored ?? 0)
      || stored.map { $0 > 0 && !found.isDisjoint(with: [$0 - 1, $0 + 1]) } == true
    if disk.salvage != nil, stored == nil || !isPlausible {
      try write(Array("\(found.max() ?? 0)".utf8), to: Self.generationName)
    } else if !isPlausible {
      let exists = try read(Self.generationName) != nil
      throw disk.unreadable(Self.generationName, exists ? "is damaged" : "is missing")
    }
    let generation = try number(in: Self.generationName) ?? 0
    isGenerationChecked = true
    return generation
  }

  private static func generation(ofFile name: String) -> Int? {
    guard name.hasPrefix("data"), !name.hasSuffix(DamageMarker.suffix) else { return nil }
    return Int(name.dropFirst(4).prefix { $0 != "-" })
  }

  private func names() throws(EngineError) -> [String] {
    do throws(DiskError) { return try disk.names() } catch { throw .device(error) }
  }

  // MARK: - Rebuilding a damaged node

  private static func isData(_ name: String) -> Bool {
    name.hasPrefix(generationName) || generation(ofFile: name) != nil
  }

  private static func isProtocolFile(_ name: String) -> Bool {
    !isData(name) && !name.hasPrefix(writerName) && !name.hasSuffix(DamageMarker.suffix)
  }

  /// The contents of each ``dataDisk()`` in a cluster's files, with the name of its node.
  package static func engineFiles(in cluster: DiskImage) -> [(node: String, image: DiskImage)] {
    var images: [Substring: DiskImage] = [:]
    for (name, contents) in cluster.files where name.hasPrefix(ClusterFile.prefix) {
      let parts = name.split(separator: "-", maxSplits: 2)
      guard parts.count == 3, generation(ofFile: String(parts[1])) != nil else { continue }
      images[name[..<parts[1].endIndex], default: DiskImage()].files[String(parts[2])] = contents
    }
    return images.sorted { $0.key < $1.key }.map {
      (String($0.key.dropFirst().prefix { $0 != "-" }), $0.value)
    }
  }

  /// Removes the engine's files of every generation.
  func eraseData() throws(EngineError) {
    do throws(DiskError) {
      for name in try disk.names() where Self.isData(name) && !name.hasSuffix(DamageMarker.suffix) {
        try disk.remove(name)
      }
    } catch { throw .device(error) }
  }

  /// Replaces the files besides the engine's with those of other nodes. Files whose names are the
  /// same up to the first hyphen, such as those of one log, come from the first node that has any.
  func copyProtocolFiles(from donors: [NodeMachine]) throws(EngineError) {
    do throws(DiskError) {
      for name in try disk.names() where Self.isProtocolFile(name) { try disk.remove(name) }
      var owners: [Substring: Int] = [:]
      for donor in donors {
        for name in try donor.disk.names() where Self.isProtocolFile(name) {
          let group = name.prefix { $0 != "-" }
          guard owners[group, default: donor.id] == donor.id else { continue }
          owners[group] = donor.id
          try disk.open(name, create: true).write(try donor.disk.bytes(of: name) ?? [], at: 0)
        }
      }
    } catch { throw .device(error) }
    try sync()
  }

  /// Counts a start of the node's process in a small file.
  /// - Parameter step: more than 1 after a rebuild, to skip the counts that the lost file had.
  @discardableResult
  package func countStart(in file: String, by step: Int = 1) throws(EngineError) -> Int {
    let count = (try number(in: file) ?? 0) + step
    try write(Array("\(count)".utf8), to: file)
    return count
  }

  /// The `step` of ``countStart(in:by:)`` after a rebuild.
  package static let rebuildStep = 10_000

  // MARK: - Small files

  /// Identifies the node in version vectors and counters: ``id``, plus ``Cluster/nodeCountMax`` for
  /// each time that it has lost its disk.
  package func writerID() throws(EngineError) -> Int { try number(in: Self.writerName) ?? id }

  /// A node that loses its disk needs a new ID, because other nodes still have its earlier writes.
  package func renewWriterID(after erase: () throws(EngineError) -> Void = {}) throws(EngineError) {
    let isLost = try names().contains(Self.writerName + DamageMarker.suffix)
    let known = isLost ? nil : try? writerID()
    let next = (known ?? id + Self.rebuildStep * Cluster.nodeCountMax) + Cluster.nodeCountMax
    try erase()
    try write(Array("\(next)".utf8), to: Self.writerName)
  }

  private func number(in file: String) throws(EngineError) -> Int? {
    guard let bytes = try read(file) else { return nil }
    guard let number = UInt32(String(decoding: bytes, as: UTF8.self)) else {
      throw disk.unreadable(file)
    }
    return Int(number)
  }

  /// The contents of a small file; nil if there is none.
  package func read(_ name: String) throws(EngineError) -> [UInt8]? {
    do throws(DiskError) { return try disk.bytes(of: name) } catch { throw .device(error) }
  }

  /// Replaces a small file atomically and durably.
  package func write(_ bytes: [UInt8], to name: String) throws(EngineError) {
    do throws(DiskError) { try disk.replace(name, with: bytes) } catch { throw .device(error) }
  }
}
