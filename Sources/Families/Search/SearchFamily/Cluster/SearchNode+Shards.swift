import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// Reconciles the node's shard copies with the routing table, and serves reads.
extension SearchNode {
  var sortedCopies: [ShardCopy] {
    copies.sorted { ($0.key.index, $0.key.number) < ($1.key.index, $1.key.number) }.map(\.value)
  }

  func findFolders() throws(EngineError) {
    let disk = try cluster.nodes[id].dataDisk()
    let names: [String]
    do throws(DiskError) { names = try disk.names() } catch { throw .device(error) }
    folders = Set(names.map { $0.split(separator: ".").prefix(2).joined(separator: ".") + "." })
  }

  func syncTranslogs() {
    for copy in sortedCopies {
      guard let interval = copy.store.syncIntervalMilliseconds else { continue }
      copy.unsyncedSeconds += 1
      guard copy.unsyncedSeconds * 1000 >= interval else { continue }
      copy.unsyncedSeconds = 0
      cluster.attempt(on: id, copy.store.sync)
    }
  }

  func reconcileShards() {
    var demoted: [ReplicationGroup] = []
    for copy in sortedCopies {
      let shard = isMember ? state[copy.store.id] : nil
      let own = shard?.copy(on: id)
      if let group = copy.group, own?.id != copy.assignment || shard?.term != group.term {
        demoted.append(group)
        copy.group = nil
      }
      if own?.id != copy.assignment { copies[copy.store.id] = nil }
    }
    if isMember { cluster.attempt(on: id) { () throws(EngineError) in try openShards() } }
    for write in demoted.flatMap(\.writes) { write.respond(nil) }
    for copy in sortedCopies { resume(copy) }
  }

  /// An unassigned copy stays on the disk until its shard has all of its copies elsewhere.
  private func openShards() throws(EngineError) {
    var unused = folders
    for index in state.sortedIndices {
      for shard in index.shards {
        let folder = SearchCluster.folderName(of: shard.id)
        let own = shard.copy(on: id)
        if own != nil || shard.inSync.contains(id) || shard.activeCount <= index.replicaCount {
          unused.remove(folder)
        }
        guard let own else { continue }
        if copies[shard.id] == nil {
          copies[shard.id] = ShardCopy(
            try model.openStore(shard.id, on: id, catalog), assignment: own.id)
          folders.insert(folder)
        }
        guard let copy = copies[shard.id] else { continue }
        try copy.store.adopt(catalog)
        if own.isPrimary, copy.group == nil {
          if copy.store.syncIntervalMilliseconds != nil { model.audits[shard.id] = nil }
          assertCanBecomePrimary(copy, of: shard)
          copy.group = ReplicationGroup(term: shard.term)
        }
      }
    }
    for folder in unused.sorted() {
      let disk = FolderDisk(folder, of: try cluster.nodes[id].dataDisk())
      do throws(DiskError) { try disk.restore(DiskImage()) } catch { throw .device(error) }
      folders.remove(folder)
    }
  }

  /// - Returns: nil unless the node has a started copy.
  func handleRead(_ request: ShardRequest) -> ShardReply? {
    guard let own = state[request.shard]?.copy(on: id), own.isStarted,
      var reply = copies[request.shard]?.store.reply(request)
    else { return nil }
    assert(isMember, "only a member serves reads")
    (reply.node, reply.isPrimary) = (id, own.isPrimary)
    return reply
  }
}
