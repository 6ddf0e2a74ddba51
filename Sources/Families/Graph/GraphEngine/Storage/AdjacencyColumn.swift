import Core

/// The adjacency lists of all nodes in one direction.
///
/// A change in the middle of a long list would move many links. Such changes are postponed until
/// the list is read, so that deleting or restoring the relationships of a hub takes linear time.
final class AdjacencyColumn {
  /// A change that moves at most this many links is applied immediately.
  private static var moveCountMax: Int { 64 }

  private struct PendingWork {
    /// The indexes of the links that are still to be removed.
    var removed: [Int] = []
    var isSorted = true
  }

  var lists = PagedColumn(blank: AdjacencyList())
  var retired = RetiredLinkBuffers()
  private var pending: [Int: PendingWork] = [:]

  @inline(__always)
  subscript(node: Int) -> AdjacencyList {
    let list = lists[node]
    return list.hasPendingWork ? finishWork(of: node) : list
  }

  /// The number of a node's links. Unlike reading the list, this leaves postponed work undone.
  @inline(__always)
  func degree(of node: Int) -> Int {
    let list = lists[node]
    return Int(list.count) - (list.hasPendingWork ? pending[node]?.removed.count ?? 0 : 0)
  }

  /// The links to search for a node's relationships. If the other node is also bound, returns the
  /// shorter of the two lists; both hold the relationships in the same order.
  /// - Returns: the links, and the neighbor that a link must point to (nil for any).
  @inline(__always)
  func links(of node: UInt32, to target: UInt32?, reverse: AdjacencyColumn)
    -> (links: UnsafeBufferPointer<AdjacencyList.Link>, neighbor: UInt32?)
  {
    if let target, reverse.degree(of: Int(target)) < degree(of: Int(node)) {
      return (reverse[Int(target)].links, node)
    }
    return (self[Int(node)].links, target)
  }

  /// - Parameter isNewest: no relationship has a higher ID, so the list need not be read.
  @inline(__always)
  func insert(_ link: AdjacencyList.Link, at node: Int, isNewest: Bool) {
    guard isNewest, !lists[node].hasPendingWork else { return insertInOrder(link, at: node) }
    lists[node].insert(link, at: Int(lists[node].count), retiringTo: &retired)
  }

  private func insertInOrder(_ link: AdjacencyList.Link, at node: Int) {
    var list = lists[node]
    var index = Int(list.count)
    if let last = list.links.last, last.relationship >= link.relationship {
      let sorted = list.links.partitionPoint { $0.relationship < link.relationship }
      if !list.hasPendingWork, index - sorted <= Self.moveCountMax {
        index = sorted
      } else {
        pending[node, default: PendingWork()].isSorted = false
        list.hasPendingWork = true
      }
    }
    list.insert(link, at: index, retiringTo: &retired)
    lists[node] = list
  }

  func remove(relationship: UInt32, at node: Int) {
    var list = lists[node]
    if list.hasPendingWork, pending[node]?.isSorted == false { list = finishWork(of: node) }
    let (index, count) = (
      list.links.partitionPoint { $0.relationship < relationship }, Int(list.count)
    )
    guard index < count, list.links[index].relationship == relationship else { return }
    if !list.hasPendingWork, min(index, count - index) <= Self.moveCountMax {
      list.remove(at: CollectionOfOne(index), retiringTo: &retired)
      lists[node] = list
      return
    }
    pending[node, default: PendingWork()].removed.append(index)
    lists[node].hasPendingWork = true
    if degree(of: node) < count / 2 { _ = finishWork(of: node) }
  }

  @inline(never)
  private func finishWork(of node: Int) -> AdjacencyList {
    var list = lists[node]
    guard let work = pending.removeValue(forKey: node) else { return list }
    list.remove(at: work.removed.sorted(), retiringTo: &retired)
    if !work.isSorted { list.sort() }
    list.hasPendingWork = false
    lists[node] = list
    return list
  }

  func swapContents(with other: AdjacencyColumn) {
    swap(&lists, &other.lists)
    swap(&retired, &other.retired)
    swap(&pending, &other.pending)
  }

  func free(at node: Int) {
    var list = lists[node]
    if list.hasPendingWork { pending[node] = nil }
    list.free(retiringTo: &retired)
    lists[node] = list
  }
}
