import DataFormats
import EngineAPI

/// A change of another node that drivers can register for.
package enum NodeEvent: String {
  case up = "UP"
  case down = "DOWN"
  case added = "NEW_NODE"
  case removed = "REMOVED_NODE"

  fileprivate var type: String {
    self == .up || self == .down ? "STATUS_CHANGE" : "TOPOLOGY_CHANGE"
  }
}

extension StorageNode {
  /// Pushes the event's type and the remainder of its body to the drivers that have registered.
  /// - Parameter host: nil if all nodes share one address for clients.
  package func announce(_ event: NodeEvent, host: String?, port: Int) {
    let address = host.flatMap { IPAddressText.bytes(of: $0) } ?? core.node.serverAddress.address
    var body: [UInt8] = []
    body.append(event.rawValue.utf8, sizedBy: UInt16.self)
    body.append(UInt8(address.count))
    body += address + BigEndian.bytes(Int32(truncatingIfNeeded: port))
    core.push(.array([.text(event.type), .bulk(body)]))
  }

  /// Notifies the registered drivers of a schema change on another node.
  package func announce(schemaChange text: String) { core.push(.text(text)) }
}
