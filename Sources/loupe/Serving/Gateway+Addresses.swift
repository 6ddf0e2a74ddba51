import EngineAPI
import Server
import Topologies

/// The server's addresses: as text, as environment variables and as JSON.
extension Gateway {
  /// The host that discovery reports. Clients cannot connect to a wildcard address.
  var advertisedHost: String {
    advertisement.host ?? ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host
  }

  /// A line for each family, with the address that it listens on or those of its nodes.
  var summary: [String] {
    let width = familyPorts.map(\.service.family.count).max() ?? 0
    return familyPorts.map { family in
      let name = family.service.family
      let blanks = String(repeating: " ", count: width - name.count + 2)
      let nodes = family.nodePorts.map { Service.address(host, $0.port) }.joined(separator: ",")
      return name + blanks + (nodes.isEmpty ? "\(host):\(family.ports[0])" : nodes)
    }
  }

  /// The addresses that ``summary`` omits: the auxiliary ports, the primaries' ports, and the
  /// assignment that lets `loupe control` find this server.
  var otherAddresses: [String] {
    var lines = auxiliaryPorts.map { "\($0.auxiliary.title) on \(host):\($0.port)" }
    for family in familyPorts {
      guard let port = family.primaryPort else { continue }
      lines.append("\(family.service.family) primary on \(host):\(port)")
    }
    if let controlSocket { lines.append("\(ControlSocket.variableName)=\(controlSocket.path)") }
    return lines
  }

  /// The environment variables that point a program to this server.
  var variables: Service.Variables {
    var variables = familyPorts.flatMap { self.variables(of: $0) }
    for (auxiliary, port) in auxiliaryPorts {
      let outside = advertisement.port(of: auxiliary.name) ?? port
      variables += auxiliary.service.variables(advertisedHost, outside)
    }
    if let controlSocket { variables.append((ControlSocket.variableName, controlSocket.path)) }
    return variables
  }

  private func variables(of family: FamilyPorts) -> Service.Variables {
    let service = family.service
    let cluster = ClusterAddresses(
      host: advertisedHost, ports: family.nodePorts.map { family.advertised($0.port) },
      settings: family.served?.cluster.settings ?? [])
    var variables =
      cluster.ports.isEmpty
      ? service.variables(advertisedHost, family.advertised(family.ports[0]))
      : service.variables(of: cluster, primaryPort: family.primaryPort.map(family.advertised))
    if let port = family.primaryPort, let url = service.primaryURL {
      let address = Service.address(advertisedHost, family.advertised(port))
      variables.append(("LOUPE_\(service.family.uppercased())_PRIMARY_URL", url(address)))
    }
    return variables
  }

  /// The output of `loupe control --addresses`, which docs/reference/serve-reference.md describes.
  var addresses: JSON {
    let families = familyPorts.map { family -> JSON.Member in
      let nodes = family.nodePorts.map { node, port -> JSON in
        ["name": .string("n\(node + 1)"), "port": .int(family.advertised(port))]
      }
      let json: JSON = [
        "host": .string(advertisedHost), "port": .int(family.advertised(family.ports[0])),
        "nodes": .array(nodes),
        "primary_port": family.primaryPort.map { .int(family.advertised($0)) } ?? .null,
      ]
      return JSON.Member(family.service.family, json)
    }
    return [
      "families": .object(families),
      "variables": .object(variables.map { JSON.Member($0.name, .string($0.value)) }),
    ]
  }
}
