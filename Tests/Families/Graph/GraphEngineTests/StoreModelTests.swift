import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import GraphEngine

/// Compares the store with a dictionary model across statements, rollbacks, reopening and `\undo`.
/// After each step its records, adjacency lists, label scans and indexes must all agree with the
/// model.
@Suite struct StoreModelTests {
  private struct Model: Equatable {
    struct Node: Equatable {
      var isLabeled: Bool
      /// Values as literals, by key.
      var properties: [String: String]
    }
    struct Link: Equatable {
      var start: Int
      var end: Int
      var value: String
    }
    /// Nodes and relationships are both keyed by their property `i`.
    var nodes: [Int: Node] = [:]
    var links: [Int: Link] = [:]
  }

  /// Values on both sides of the 16 bytes that fit into a slot.
  private static func value(_ random: inout SeededRandom) -> String {
    switch random.below(5) {
    case 0: "\(random.below(4))"
    case 1: Gen.oneOf(&random, ["true", "1.5", "-9223372036854775807"])
    case 2:
      "[" + (0..<Gen.oneOf(&random, [0, 1, 30])).map { "\($0)" }.joined(separator: ", ") + "]"
    default: "'" + String(repeating: "x", count: Gen.oneOf(&random, [0, 1, 15, 16, 17, 300])) + "'"
    }
  }

  /// Generates a random statement and applies it to the model.
  private static func change(_ model: inout Model, _ next: inout Int, _ random: inout SeededRandom)
    -> String
  {
    let all = model.nodes.keys.sorted()
    let size = Gen.oneOf(&random, [1, 2, 5, 90])
    let value = value(&random)
    let divisor = Gen.oneOf(&random, [1, 1, 2, 3, 17])
    let chosen = all.filter { $0 % divisor == 0 }
    let match = "MATCH (n) WHERE n.i % \(divisor) = 0"
    let range = "UNWIND range(\(next), \(next + size - 1)) AS i"
    switch all.isEmpty ? 0 : random.below(all.count > 150 ? 7 : 9) + (all.count > 150 ? 2 : 0) {
    case 0, 1:
      for number in next..<next + size {
        model.nodes[number] = .init(isLabeled: true, properties: ["v": value])
      }
      next += size
      return "\(range) CREATE (:A {i: i, v: \(value)});"
    case 2:
      let (start, end) = (Gen.oneOf(&random, all), Gen.oneOf(&random, all))
      for number in next..<next + size {
        model.links[number] = .init(start: start, end: end, value: value)
      }
      next += size
      return
        "MATCH (a {i: \(start)}), (b {i: \(end)}) \(range) CREATE (a)-[:R {i: i, v: \(value)}]->(b);"
    case 3, 4:
      let (key, isRemoval) = (Gen.oneOf(&random, ["v", "v", "w"]), random.chance(1, in: 4))
      for number in chosen { model.nodes[number]?.properties[key] = isRemoval ? nil : value }
      return match + (isRemoval ? " REMOVE n.\(key);" : " SET n.\(key) = \(value);")
    case 5:
      let isLabeled = random.chance(1, in: 2)
      for number in chosen { model.nodes[number]?.isLabeled = isLabeled }
      return match + (isLabeled ? " SET n:A;" : " REMOVE n:A;")
    case 6:
      model.links = model.links.filter { $0.key % (divisor + 1) != 0 }
      return "MATCH ()-[r]->() WHERE r.i % \(divisor + 1) = 0 DELETE r;"
    case 7:
      for number in model.links.keys where number % divisor == 0 {
        model.links[number]?.value = value
      }
      return "MATCH ()-[r]->() WHERE r.i % \(divisor) = 0 SET r.v = \(value);"
    default:
      for number in chosen { model.nodes[number] = nil }
      model.links = model.links.filter {
        $0.value.start % divisor != 0 && $0.value.end % divisor != 0
      }
      return match + " DETACH DELETE n;"
    }
  }

  private static func contents(of store: GraphStore) -> Model {
    func split(_ properties: [Property]) -> (Int, [String: String]) {
      var texts = Dictionary(
        uniqueKeysWithValues: properties.map { (store.keys[$0.key], ValueText.text(of: $0.value)) })
      let number = texts.removeValue(forKey: "i").flatMap { Int($0) } ?? -1
      return (number, texts)
    }
    var model = Model()
    for id in nodes(of: store).map(NodeID.init) {
      let (number, properties) = split(store.properties(of: id))
      model.nodes[number] = .init(
        isLabeled: store.labelNames(of: id) == ["A"], properties: properties)
    }
    for id in relationships(of: store).map(RelationshipID.init) {
      let (number, properties) = split(store.properties(of: id))
      let (start, end) = store.ends(of: id)
      model.links[number] = .init(
        start: split(store.properties(of: start)).0, end: split(store.properties(of: end)).0,
        value: properties["v"] ?? "")
    }
    return model
  }

  private static func nodes(of store: GraphStore) -> [UInt32] {
    (0..<UInt32(store.nextNode)).filter { store.contains(NodeID(number: $0)) }
  }

  private static func relationships(of store: GraphStore) -> [UInt32] {
    (0..<UInt32(store.nextRelationship)).filter { store.contains(RelationshipID(number: $0)) }
  }

  /// - Returns: the first invariant that does not hold.
  private static func brokenInvariant(of store: GraphStore) -> String? {
    let (nodes, relationships) = (nodes(of: store), relationships(of: store))
    guard store.nodeCount == nodes.count, store.relationshipCount == relationships.count,
      store.countOfType.reduce(0, +) == relationships.count
    else { return "counts" }
    var (outgoing, incoming): ([UInt32: [[UInt32]]], [UInt32: [[UInt32]]]) = ([:], [:])
    for number in relationships {
      let record = store.relationships[Int(number)]
      outgoing[record.start, default: []].append([number, record.type, record.end])
      incoming[record.end, default: []].append([number, record.type, record.start])
    }
    for node in 0..<store.nextNode {
      for (lists, expected) in [(store.outgoing, outgoing), (store.incoming, incoming)]
      where lists[node].links.map({ [$0.relationship, $0.type, $0.neighbor] }) != expected[
        UInt32(node)] ?? []
      {
        return "the adjacency lists of node \(node)"
      }
    }
    for (label, scan) in store.scans.enumerated() {
      let expected = nodes.filter { store.hasLabel(UInt32(label), $0) }
      guard Array(scan) == expected, scan.count == expected.count
      else { return "the scan of label \(label)" }
    }
    for (position, index) in store.indexes.enumerated() where index.holdsValues {
      let isLink = index.definition.isForRelationships
      let properties = isLink ? store.relationshipProperties : store.nodeProperties
      let covered = (isLink ? relationships : nodes.filter { store.hasLabel(index.label, $0) })
        .filter { index.hash(of: properties[Int($0)]) != nil }
      let groups = Dictionary(grouping: covered) { index.hash(of: properties[Int($0)]) ?? 0 }
      guard index.entries.count == covered.count,
        groups.allSatisfy({ index.entries.find($0.key).numbers == $0.value })
      else { return "the hash table of \(index.definition.name)" }
      let ordered = Array(store.orderedEntries(of: position).leaves.joined())
      guard ordered.map(\.number).sorted() == covered,
        ordered.allSatisfy({ $0.key == index.orderedKey(of: properties[Int($0.number)]) }),
        zip(ordered, ordered.dropFirst()).allSatisfy({ $0.precedes($1.key, $1.number) })
      else { return "the ordered entries of \(index.definition.name)" }
    }
    return nil
  }

  @Test func `the store matches its model`() {
    forAll(seeds: 2) { random in
      let harness = try FamilyHarness(graphEngineFamily)
      for target in [
        "(e:A) ON (e.v)", "(e:A) ON (e.i)", "(e:A) ON (e.v, e.w)", "()-[e:R]-() ON (e.v)",
      ] {
        _ = harness.run("CREATE INDEX FOR \(target);")
      }
      var (model, next) = (Model(), 0)
      for step in 0..<40 {
        let before = model
        var lines = [Self.change(&model, &next, &random)]
        switch random.below(10) {
        case 0: lines.append(Gen.oneOf(&random, ["\\restart", "\\crash"]))
        case 1: lines += ["\\checkpoint", "\\restart"]
        case 2 where model != before:
          lines.append("\\undo")
          model = before
        case 3:
          // Another session's reads set the changes aside, or use a copy of the committed graph.
          let reads = Array(repeating: "B: MATCH (n) RETURN count(n);", count: 1 + step % 3)
          lines = [":begin"] + lines + reads + [":rollback"]
          model = before
        default: break
        }
        for line in lines {
          let output = harness.run(line)
          guard let store = (harness.host.engine as? GraphDatabase)?.store else {
            return "no store"
          }
          if let broken = Self.brokenInvariant(of: store) {
            return "step \(step), \(line): \(broken)"
          }
          if line == lines.last, Self.contents(of: store) != model {
            return "step \(step), \(lines): \(output)"
          }
        }
      }
      return nil
    }
  }

  @Test func `index entries grow, split and shrink`() {
    forAll(seeds: 2) { random in
      var (ordered, hashed) = (OrderedEntries(), HashedEntries())
      var model: [UInt32: UInt64] = [:]
      func key(_ hash: UInt64) -> [UInt8] {
        [UInt8(hash >> 8), UInt8(hash & 0xFF)] + Array(repeating: 7, count: Int(hash % 5))
      }
      func numbers(in entries: OrderedEntries, descending: Bool) -> [UInt32] {
        var numbers: [UInt32] = []
        func add(_ entry: OrderedEntries.Entry) -> Bool {
          numbers.append(entry.number)
          return true
        }
        if descending {
          entries.forEachDescending(in: ([], [0xFF]), add)
        } else {
          entries.forEach(in: ([], [0xFF]), add)
        }
        return numbers
      }
      for round in 0..<24 {
        let isGrowing = round % 12 < 5
        for _ in 0..<(isGrowing ? 300 : 900) {
          let number = UInt32(random.below(2000))
          if let hash = model.removeValue(forKey: number) {
            ordered.remove(key(hash), number)
            hashed.remove(hash, number)
          }
          guard isGrowing else { continue }
          // Multiples of 16 collide in a small table.
          let hash = UInt64(random.below(600) * 16)
          model[number] = hash
          ordered.insert(key(hash), number)
          hashed.insert(hash, number)
        }
        let expected = model.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
        let groups = Dictionary(grouping: expected, by: \.value).mapValues { $0.map(\.key) }
        guard ordered.leaves.joined().map(\.number) == expected.map(\.key),
          ordered.leaves.allSatisfy({ 1...OrderedEntries.leafCountMax ~= $0.count }),
          ordered.count == model.count, hashed.count == model.count,
          (0..<600).allSatisfy({ hashed.find($0 * 16).numbers == groups[$0 * 16] ?? [] }),
          numbers(in: ordered, descending: false) == expected.map(\.key),
          numbers(in: ordered, descending: true)
            == groups.sorted(by: { $0.key > $1.key }).flatMap(\.value)
        else { return "round \(round)" }
      }
      return nil
    }
  }
}
