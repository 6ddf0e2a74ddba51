/// Defers freeing the old buffers of reallocated adjacency lists.
///
/// A query may be iterating over a node's links while a downstream operator adds more. The old
/// buffer therefore stays allocated until the query ends.
struct OutgrownLinks {
  private var lists: [UnsafeMutablePointer<AdjacencyList.Link>] = []

  /// Whether a query is running. Clearing it frees the old buffers.
  var isWalked = false {
    didSet {
      guard !isWalked, !lists.isEmpty else { return }
      for list in lists { list.deallocate() }
      lists = []
    }
  }

  mutating func add(_ list: UnsafeMutablePointer<AdjacencyList.Link>) {
    if isWalked { lists.append(list) } else { list.deallocate() }
  }
}
