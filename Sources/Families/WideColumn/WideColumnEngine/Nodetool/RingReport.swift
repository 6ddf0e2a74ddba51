import DataFormats
import EngineAPI

/// A node as the coordinator sees it.
package struct NodeStatus {
  package enum State: String {
    case normal = "Normal"
    case joining = "Joining"
    case leaving = "Leaving"
  }

  let node: ClusterNode
  let state: State
  /// According to the coordinator's failure detector.
  let isUp: Bool
  let load: String
  /// Whether it would respond to a request now, which the failure detector may not know yet.
  let responds: Bool

  /// - Parameter load: nil if it is unknown.
  package init(
    _ node: ClusterNode, _ state: State, isUp: Bool, load: String?, responds: Bool = true
  ) {
    self.responds = responds && isUp
    (self.node, self.state, self.isUp, self.load) = (node, state, isUp, load ?? "?")
  }
}

/// `nodetool status`, `ring` and `describecluster`, for a cluster or a standalone node.
struct RingReport {
  private static let lineWidthMax = 80

  let members: [NodeStatus]
  let keyspaces: [StorageNode.Keyspace]
  /// Nil for a standalone node.
  let cluster: (any ClusterAccess)?

  /// The share of the ring that each node replicates.
  private struct Ownership {
    /// Keyed by node name; empty if the keyspaces disagree.
    var shares: [String: Double]
    var title = "Owns (effective)"
    var note: [String] = []

    func text(of member: NodeStatus) -> String {
      guard member.state != .joining, let share = shares[member.node.name] else { return "?" }
      return Math.format(share * 100, decimals: 1) + "%"
    }
  }

  private func ownership(of name: String?) -> Ownership {
    guard let cluster else { return Ownership(shares: [ClusterNode.standalone.name: 1]) }
    let chosen = keyspaces.filter { $0.name == name ?? $0.name }
    guard let shares = cluster.shares(of: chosen) else {
      let note = [
        "", "Note: The keyspaces have different replication settings. Name one of them to",
        "see effective ownership.",
      ]
      return Ownership(shares: [:], title: "Owns", note: note)
    }
    guard chosen.isEmpty else { return Ownership(shares: shares) }
    let note = "Note: There are no keyspaces yet, so Owns is each node's share of the tokens."
    return Ownership(shares: shares, title: "Owns", note: ["", note])
  }

  private var dataCenters: [(name: String, members: [NodeStatus])] {
    Set(members.map(\.node.dataCenter)).sorted().map { name in
      (name, members.filter { $0.node.dataCenter == name })
    }
  }

  private func byDataCenter(_ body: ([NodeStatus]) -> [String]) -> [String] {
    let sections = dataCenters.map { name, members in
      let title = "Datacenter: \(name)"
      return [title, String(repeating: "=", count: title.count)] + body(members)
    }
    return Array(sections.joined(separator: [""]))
  }

  func status(of keyspace: String?) -> [String] {
    let ownership = ownership(of: keyspace)
    let header = ["--", "Address", "Node", "Load", "Tokens", ownership.title, "Rack"]
    let sections = byDataCenter { members in
      let rows = members.map { member -> [String] in
        [
          "\(member.isUp ? "U" : "D")\(member.state.rawValue.prefix(1))", member.node.address,
          member.node.name, member.load, "\(member.node.tokens.count)", ownership.text(of: member),
          member.node.rack,
        ]
      }
      return ["Status=Up/Down", "|/ State=Normal/Leaving/Joining/Moving"]
        + Self.aligned([header] + rows)
    }
    return sections + ownership.note
  }

  func ring(of keyspace: String?) -> [String] {
    let ownership = ownership(of: keyspace)
    let header = ["Address", "Node", "Rack", "Status", "State", "Load", "Owns", "Token"]
    let sections = byDataCenter { members in
      var entries: [(token: Int64, columns: [String])] = []
      for member in members {
        let columns = [
          member.node.address, member.node.name, member.node.rack, member.isUp ? "Up" : "Down",
          member.state.rawValue, member.load, ownership.text(of: member),
        ]
        entries += member.node.tokens.map { ($0, columns) }
      }
      entries.sort { $0.token < $1.token }
      var rows = entries.map { $0.columns + ["\($0.token)"] }
      // The first range begins after the last token.
      if let last = entries.last, entries.count > 1 {
        rows.insert(last.columns.map { _ in "" } + ["\(last.token)"], at: 0)
      }
      return Self.aligned([header] + rows)
    }
    return sections + ownership.note
  }

  func description(snitch: String, schemaVersion: String) -> [String] {
    let (live, unreachable) = (members.filter(\.isUp), members.filter { !$0.isUp })
    func list(_ title: String, _ members: [NodeStatus]) -> [String] {
      members.isEmpty
        ? [] : ["    \(title):"] + members.map { "      \($0.node.address)  \($0.node.name)" }
    }
    var lines = [
      "Cluster Information:", "  Name: \(NodeContext.clusterName)",
      "  Snitch: org.apache.cassandra.locator.\(snitch)",
      "  Partitioner: org.apache.cassandra.dht.\(NodeContext.partitioner)", "  Schema versions:",
    ]
    let groups = Dictionary(grouping: members.filter(\.responds)) {
      $0.node.schemaVersion.map { UUIDText.text($0) } ?? schemaVersion
    }
    for (version, group) in groups.sorted(by: { $0.key < $1.key }) { lines += list(version, group) }
    lines += list("UNREACHABLE", members.filter { !$0.responds })
    lines += [
      "Stats for all nodes:", "  Live: \(live.count)",
      "  Joining: \(members.count { $0.state == .joining })",
      "  Leaving: \(members.count { $0.state == .leaving })",
      "  Unreachable: \(unreachable.count)", "Data Centers:",
    ]
    lines += dataCenters.map { name, members in
      "  \(name) #Nodes: \(members.count) #Down: \(members.count { !$0.isUp })"
    }
    lines.append("Keyspaces:")
    for keyspace in keyspaces {
      let factors = keyspace.factors.map { "\($0)=\($1)" }.sorted().joined(separator: ", ")
      let head = "  \(keyspace.name) -> Replication class: \(keyspace.strategy)"
      let line = "\(head) {\(factors)}"
      lines += line.count <= Self.lineWidthMax ? [line] : [head, "    {\(factors)}"]
    }
    return lines
  }

  /// Rows of equal length as left-aligned columns.
  static func aligned(_ rows: [[String]]) -> [String] {
    let widths = (rows.first ?? []).indices.map { column in
      rows.reduce(0) { max($0, $1[column].count) }
    }
    let gap = widths.reduce(0, +) + 2 * (widths.count - 1) <= lineWidthMax ? 2 : 1
    return rows.map { row in
      let padded = zip(row.dropLast(), widths).map {
        $0 + String(repeating: " ", count: $1 + gap - $0.count)
      }
      return (padded + row.suffix(1)).joined()
    }
  }
}
