import Core

/// A graph for approximate nearest-neighbor search over a ``VectorSet``. Each layer links near
/// vectors and has about `1 / linkCountMax` of the vectors of the layer below.
///
///     layer 2        0 ─────────────────── 31
///     layer 1        0 ────── 9 ────────── 31 ── 40
///     layer 0        0 ─ 3 ─ 9 ─ 12 ─ 18 ─ 31 ─ 40 ─ …     every vector
///
/// A search moves as near as it can on the top layer, and continues from there on the next.
///
/// **Source:** Malkov, Yashunin, "Efficient and robust approximate nearest neighbor search using
/// Hierarchical Navigable Small World graphs". **Differs:** a vector's layer comes from the hash of
/// its number, so the same vectors always give the same graph.
public struct HNSWIndex {
  /// A vector's number in the set, and its closeness to the target.
  public typealias Neighbor = (number: Int, closeness: Float)

  /// Up to this many vectors, comparing all of them takes no longer than following links.
  public static let exhaustiveCountMax = 10_000

  /// The paper's M. Layer 0 allows twice as many links.
  private let linkCountMax: Int
  /// The paper's efConstruction: the number of candidate neighbors considered on insertion.
  private let candidateCount: Int

  /// The links of layer 0, which has every vector.
  private var baseLayer: [[UInt32]] = []
  private var layers: [[UInt32: [UInt32]]] = []
  private var entry = 0

  public init(linkCountMax: Int, candidateCount: Int) {
    self.linkCountMax = linkCountMax
    self.candidateCount = candidateCount
  }

  /// The number of vectors indexed so far, which are a prefix of the set.
  public var count: Int { baseLayer.count }

  /// Adds the first vector of the set that is not in the graph yet.
  public mutating func addNext(of vectors: VectorSet) {
    let number = count
    baseLayer.append([])
    let top = layer(of: number)
    guard number > 0 else {
      layers = Array(repeating: [0: []], count: top)
      return
    }
    let target = VectorSet.Target(Array(vectors[number]))
    var near: [Neighbor] = [(entry, vectors.closeness(entry, to: target))]
    for layer in stride(from: layers.count, through: 0, by: -1) {
      near = walk(from: near, on: layer, to: target, layer > top ? 1 : candidateCount, vectors)
      if layer <= top { link(number, near, on: layer, vectors) }
    }
    while layers.count < top {
      layers.append([UInt32(number): []])
      entry = number
    }
  }

  /// At most `count` vectors, nearest first.
  public func nearest(to target: VectorSet.Target, count: Int, in vectors: VectorSet) -> [Neighbor]
  {
    guard !baseLayer.isEmpty else { return [] }
    var near: [Neighbor] = [(entry, vectors.closeness(entry, to: target))]
    for layer in stride(from: layers.count, through: 0, by: -1) {
      near = walk(from: near, on: layer, to: target, layer > 0 ? 1 : count, vectors)
    }
    return near
  }

  private func layer(of number: Int) -> Int {
    let share = Double(StableHash.hash(UInt64(number)) >> 11 + 1) / 9_007_199_254_740_992
    return min(8, Int(-Math.log(share) / Math.log(Double(linkCountMax))))
  }

  private func links(_ number: Int, _ layer: Int) -> [UInt32] {
    layer == 0 ? baseLayer[number] : layers[layer - 1][UInt32(number)] ?? []
  }

  private mutating func set(_ links: [UInt32], _ number: Int, _ layer: Int) {
    if layer == 0 { baseLayer[number] = links } else { layers[layer - 1][UInt32(number)] = links }
  }

  /// Greedily searches one layer for the vectors nearest to the target.
  private func walk(
    from start: [Neighbor], on layer: Int, to target: VectorSet.Target, _ count: Int,
    _ vectors: VectorSet
  ) -> [Neighbor] {
    var seen = [UInt64](repeating: 0, count: baseLayer.count / 64 + 1)
    func isNew(_ number: Int) -> Bool {
      let bit: UInt64 = 1 << UInt64(number & 63)
      defer { seen[number >> 6] |= bit }
      return seen[number >> 6] & bit == 0
    }
    var best = start.filter { isNew($0.number) }
    var isOpen = [Bool](repeating: true, count: best.count)
    while let next = isOpen.firstIndex(of: true) {
      isOpen[next] = false
      for link in links(best[next].number, layer) where isNew(Int(link)) {
        let closeness = vectors.closeness(Int(link), to: target)
        if best.count >= count, closeness <= best[best.count - 1].closeness { continue }
        var position = best.count
        while position > 0, best[position - 1].closeness < closeness { position -= 1 }
        best.insert((Int(link), closeness), at: position)
        isOpen.insert(true, at: position)
        if best.count > count {
          best.removeLast()
          isOpen.removeLast()
        }
      }
    }
    return best
  }

  /// Links a vector to its neighbors, in both directions.
  private mutating func link(_ number: Int, _ near: [Neighbor], on layer: Int, _ vectors: VectorSet)
  {
    let chosen = choose(near, linkCountMax, vectors)
    set(chosen.map { UInt32($0.number) }, number, layer)
    let most = layer == 0 ? 2 * linkCountMax : linkCountMax
    for found in chosen {
      var own = links(found.number, layer) + [UInt32(number)]
      if own.count > most {
        let target = VectorSet.Target(Array(vectors[found.number]))
        let sorted = own.map { (Int($0), vectors.closeness(Int($0), to: target)) }
          .sorted { ($1.1, $0.0) < ($0.1, $1.0) }
        own = choose(sorted, most, vectors).map { UInt32($0.number) }
      }
      set(own, found.number, layer)
    }
  }

  /// Prefers candidates that are nearer to the vector than to each other, so that links lead in all
  /// directions.
  private func choose(_ near: [Neighbor], _ count: Int, _ vectors: VectorSet) -> [Neighbor] {
    var chosen: [(found: Neighbor, target: VectorSet.Target)] = []
    var others: [Neighbor] = []
    for found in near where chosen.count < count {
      let isCovered = chosen.contains {
        vectors.closeness(found.number, to: $0.target) > found.closeness
      }
      if isCovered {
        others.append(found)
      } else {
        chosen.append((found, VectorSet.Target(Array(vectors[found.number]))))
      }
    }
    return chosen.map(\.found) + others.prefix(count - chosen.count)
  }
}
