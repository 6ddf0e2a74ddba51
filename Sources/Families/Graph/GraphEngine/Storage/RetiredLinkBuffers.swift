/// Defers freeing the old buffers of reallocated adjacency lists.
///
/// A query may be iterating over a node's links while a downstream operator adds more. The old
/// buffer therefore stays allocated until the query ends.
struct RetiredLinkBuffers {
  private var lists: [UnsafeMutablePointer<AdjacencyList.Link>] = []

  /// Whether a query is running. Clearing it frees the old buffers.
  var isQueryRunning = false {
    didSet {
      guard !isQueryRunning, !lists.isEmpty else { return }
      for list in lists { list.deallocate() }
      lists = []
    }
  }

  mutating func add(_ list: UnsafeMutablePointer<AdjacencyList.Link>) {
    if isQueryRunning { lists.append(list) } else { list.deallocate() }
  }
}
