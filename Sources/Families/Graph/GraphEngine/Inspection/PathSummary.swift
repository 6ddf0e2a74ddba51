import EngineAPI

/// A shortest path between two nodes, in either direction, found by breadth-first search.
struct PathSummary: Equatable {
  /// The search gives up after reading this many relationships.
  private static let readCountMax = 100_000

  /// The hops, each an arrow and the node that it leads to; nil if no path was found.
  var hops: [String]?
  var start: String
  var end: String
  var readCount = 0

  init(from first: UInt32, to last: UInt32, type: String?, _ store: GraphStore) {
    (start, end) = (store.summary(of: first), store.summary(of: last))
    let typeNumber = type.map { store.types.number(of: $0) ?? .max }
    var parents: [UInt32: (node: UInt32, type: UInt32, isOutgoing: Bool)] = [:]
    var (queue, next) = ([first], 0)
    while first != last, parents[last] == nil {
      guard next < queue.count, readCount < Self.readCountMax else { return }
      let node = queue[next]
      next += 1
      for (link, isOutgoing) in store.firstLinks(of: node, countMax: Self.readCountMax - readCount)
      where parents[last] == nil {
        readCount += 1
        guard typeNumber == nil || link.type == typeNumber, link.neighbor != first,
          parents[link.neighbor] == nil
        else { continue }
        parents[link.neighbor] = (node, link.type, isOutgoing)
        queue.append(link.neighbor)
      }
    }
    var (node, reversed) = (last, [String]())
    while let parent = parents[node] {
      let name = store.types[parent.type]
      reversed.append((parent.isOutgoing ? "─\(name)─▶ " : "◀─\(name)─ ") + store.summary(of: node))
      node = parent.node
    }
    hops = reversed.reversed()
  }

  var text: FigureText {
    let work = "\(counted(readCount, "relationship")) read"
    guard let hops else {
      let outcome = readCount < Self.readCountMax ? "no path" : "gave up the search for a path"
      return "\("\(outcome) to \(end)", .warning) \("· " + work, .dim)"
    }
    let shown = hops.count > 12 ? Array(hops.prefix(11)) + ["…", end] : hops
    let route = ([start] + shown).joined(separator: " ")
    return "\(route, .accent) \("· \(counted(hops.count, "hop")), \(work)", .dim)"
  }
}
