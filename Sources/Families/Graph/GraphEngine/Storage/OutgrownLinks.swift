/// Memory of links that are elsewhere by now.
///
/// A query may be on its way along a node's links while something behind it adds more to them. So
/// the memory that it looks at stays until the query is done.
struct OutgrownLinks {
  private var lists: [UnsafeMutablePointer<AdjacencyList.Link>] = []

  /// Whether a query runs.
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
