import EngineAPI

/// Links between near vectors, on floors of which each has a sixteenth of the one below.
///
///     floor 2        0 ─────────────────── 31
///     floor 1        0 ────── 9 ────────── 31 ── 40
///     floor 0        0 ─ 3 ─ 9 ─ 12 ─ 18 ─ 31 ─ 40 ─ …     every vector
///
/// A search walks on the top floor as near as it gets, and goes on from there one floor below.
///
/// **Source:** Malkov, Yashunin, "Efficient and robust approximate nearest neighbor search using
/// Hierarchical Navigable Small World graphs". **Differs:** floors are drawn from the hash of a
/// vector's place, so the same segment always has the same graph.
struct HNSWIndex {
  typealias Found = (place: Int, closeness: Float)

  static let linkCountMax = 16
  /// How many near ones a new vector chooses its links from.
  static let choiceCount = 100

  /// On floor 0 for each vector, on others for those that are there.
  private var ground: [[UInt32]]
  private var layers: [[UInt32: [UInt32]]] = []
  private var entry = 0

  init(_ index: VectorIndex, _ budget: StatementBudget) throws(SearchFault) {
    ground = [[UInt32]](repeating: [], count: index.count)
    for place in 0..<index.count {
      if place % 64 == 0 { try PlanRunner.poll(budget) }
      add(place, index)
    }
  }

  private static func layer(of place: Int) -> Int {
    let share = Double(StableHash.hash(UInt64(place)) >> 11 + 1) / 9_007_199_254_740_992
    return min(8, Int(-Math.log(share) / Math.log(Double(linkCountMax))))
  }

  private func links(_ place: Int, _ layer: Int) -> [UInt32] {
    layer == 0 ? ground[place] : layers[layer - 1][UInt32(place)] ?? []
  }

  private mutating func set(_ links: [UInt32], _ place: Int, _ layer: Int) {
    if layer == 0 { ground[place] = links } else { layers[layer - 1][UInt32(place)] = links }
  }

  private mutating func add(_ place: Int, _ index: VectorIndex) {
    let top = Self.layer(of: place)
    guard place > 0 else {
      layers = Array(repeating: [0: []], count: top)
      return
    }
    let target = VectorIndex.Target(Array(index.vector(at: place)))
    var near: [Found] = [(entry, index.closeness(entry, to: target))]
    for layer in stride(from: layers.count, through: 0, by: -1) {
      near = walk(from: near, on: layer, to: target, layer > top ? 1 : Self.choiceCount, index)
      if layer <= top { link(place, near, on: layer, index) }
    }
    while layers.count < top {
      layers.append([UInt32(place): []])
      entry = place
    }
  }

  /// The nearest vectors that a floor's links lead to.
  private func walk(
    from start: [Found], on layer: Int, to target: VectorIndex.Target, _ count: Int,
    _ index: VectorIndex
  ) -> [Found] {
    var seen = DocumentBits(noneOf: ground.count)
    var best = start
    for found in start { seen.insert(UInt32(found.place)) }
    var isOpen = [Bool](repeating: true, count: best.count)
    while let next = isOpen.firstIndex(of: true) {
      isOpen[next] = false
      for link in links(best[next].place, layer) where !seen[link] {
        seen.insert(link)
        let closeness = index.closeness(Int(link), to: target)
        if best.count >= count, closeness <= best[best.count - 1].closeness { continue }
        var place = best.count
        while place > 0, best[place - 1].closeness < closeness { place -= 1 }
        best.insert((Int(link), closeness), at: place)
        isOpen.insert(true, at: place)
        if best.count > count {
          best.removeLast()
          isOpen.removeLast()
        }
      }
    }
    return best
  }

  /// Links a vector with near ones, both ways.
  private mutating func link(
    _ place: Int, _ near: [Found], on layer: Int, _ index: VectorIndex
  ) {
    let chosen = choose(near, Self.linkCountMax, index)
    set(chosen.map { UInt32($0.place) }, place, layer)
    let most = layer == 0 ? 2 * Self.linkCountMax : Self.linkCountMax
    for found in chosen {
      var own = links(found.place, layer) + [UInt32(place)]
      if own.count > most {
        let target = VectorIndex.Target(Array(index.vector(at: found.place)))
        let sorted = own.map { (Int($0), index.closeness(Int($0), to: target)) }
          .sorted { ($1.1, $0.0) < ($0.1, $1.0) }
        own = choose(sorted, most, index).map { UInt32($0.place) }
      }
      set(own, found.place, layer)
    }
  }

  /// Those that are nearer to the vector than to each other, so that links lead in all directions.
  private func choose(_ near: [Found], _ count: Int, _ index: VectorIndex) -> [Found] {
    var chosen: [(found: Found, target: VectorIndex.Target)] = []
    var others: [Found] = []
    for found in near where chosen.count < count {
      if chosen.contains(where: { index.closeness(found.place, to: $0.target) > found.closeness }) {
        others.append(found)
      } else {
        chosen.append((found, VectorIndex.Target(Array(index.vector(at: found.place)))))
      }
    }
    return chosen.map(\.found) + others.prefix(count - chosen.count)
  }

  func nearest(to target: VectorIndex.Target, count: Int, in index: VectorIndex) -> [Found] {
    var near: [Found] = [(entry, index.closeness(entry, to: target))]
    for layer in stride(from: layers.count, through: 0, by: -1) {
      near = walk(from: near, on: layer, to: target, layer > 0 ? 1 : count, index)
    }
    return near
  }
}
