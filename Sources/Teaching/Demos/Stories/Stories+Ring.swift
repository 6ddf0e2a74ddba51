import EngineAPI
import Simulation
import Topologies

extension Stories {
  static func ring(_ settings: Settings) throws(EngineError) -> [Playback.Frame] {
    let names = "tent lamp rope map stove kayak boots knife cup tarp axe pan".split(separator: " ")
      .map(String.init)
    let count = min(8, settings.value(of: "nodes"))
    let topology = "kv quorum nodes=\(count) tokens=1 n=1 r=1 w=1"
    let story = try ClusterStory(topology, settings, setup: names.map { "SET \($0) 1" })
    let before = try RingPicture(names, in: story, topology)
    try story.command(.join)
    story.pass(60 * Ticks.second)
    let after = try RingPicture(names, in: story, topology)
    let moved = names.indices.filter { before.keys[$0].owner != after.keys[$0].owner }
    func scene(_ label: String, _ caption: String, _ draw: (Double) -> Figure) -> Playback.Frame {
      var frame = Playback.Frame(caption, draw(1))
      (frame.label, frame.motion) = (label, (0..<36).map { draw(Double($0) / 36) })
      return frame
    }
    let (first, new) = (before.keys[0], name(count))
    var joined = after
    joined.keys = before.keys
    return [
      scene("tokens", "Hash values form a ring, and each node owns the arc that ends at its token.")
      {
        before.figure(keyCount: 0, drawnUpTo: $0)
      },
      scene(
        "one key",
        "The key \(first.name) hashes to a point, and belongs to the next node clockwise, "
          + "\(first.owner)."
      ) {
        before.figure(keyCount: 1, walking: (first, $0))
      },
      scene("all keys", "Any node can locate any key this way, without a directory.") {
        before.figure(keyCount: 1 + Int($0 * Double(names.count - 1)))
      },
      scene("join", "\(new) joins with a token of its own, which splits one arc.") {
        (Int($0 * 5) % 2 == 0 ? before : joined).figure()
      },
      scene(
        "move",
        "Only the keys in \(new)'s arc move, \(moved.count) of \(names.count), and all "
          + "others stay where they are."
      ) {
        var picture = joined
        for index in moved.prefix(Int($0 * Double(moved.count) + 0.5)) {
          picture.keys[index] = after.keys[index]
          picture.keys[index].hasMoved = true
        }
        return picture.figure()
      },
    ]
  }
}

/// A token ring with its keys, above the keys that each node stores.
private struct RingPicture {
  struct Key {
    let name: String
    let position: Double
    let owner: String
    var hasMoved = false
  }

  var keys: [Key] = []
  private var tokens: [(position: Double, node: String)] = []
  private let topology: String

  init(_ names: [String], in story: ClusterStory, _ topology: String) throws(EngineError) {
    self.topology = topology
    for name in names {
      let ring = try story.ring(at: name)
      keys.append(Key(name: name, position: ring.position, owner: ring.owner))
      tokens = ring.tokens
    }
  }

  /// - Parameter walking: a key, and how far a marker has moved from it to its node.
  func figure(
    keyCount: Int = .max, drawnUpTo limit: Double = 1, walking: (key: Key, share: Double)? = nil
  ) -> Figure {
    let keys = keys.prefix(keyCount)
    let ends = tokens + tokens.prefix(1).map { (1, $0.node) }
    let arcs = zip([0] + tokens.map(\.position), ends).filter { $0 < min(limit, $1.position) }.map {
      Arc(from: $0, to: min(limit, $1.position), label: $1.node, role: .participant($1.node))
    }
    // A node's label is the widest, so the circle does not move when keys appear.
    var points = tokens.map {
      FigureRing.Point(at: $0.position, "●", label: "node " + $0.node, role: .participant($0.node))
    }
    points += keys.map { .init(at: $0.position, "◇", label: $0.name, role: .participant($0.owner)) }
    if let (key, share) = walking, share < 1,
      let end = tokens.first(where: { $0.node == key.owner })
    {
      let distance = end.position - key.position + (end.position < key.position ? 1 : 0)
      points.append(.init(at: key.position + share * distance, "◆", label: "", role: .accent))
    }
    let stored = tokens.map(\.node).sorted().map { node in
      let own = keys.filter { $0.owner == node && walking?.share ?? 1 == 1 }
      let names = own.map {
        FigureText($0.name + ($0.hasMoved ? " (moved)" : ""), $0.hasMoved ? .warning : .plain)
      }
      return FigureNote(
        "", "\("● " + node, .participant(node))  \(FigureText(joining: names, separator: ", "))")
    }
    let circle = FigureRing(
      arcs: arcs, points: points, center: [FigureText(counted(tokens.count, "node"), .dim)])
    return .panel(
      .init(
        title: "cluster", subject: "", facts: [topology],
        body: .stack([.circle(circle), .text(""), .notes(stored)]), claim: nil))
  }
}
