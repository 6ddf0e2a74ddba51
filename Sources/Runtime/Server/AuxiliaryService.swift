/// A family's second port, such as an administration API. The server also starts if this port is in
/// use, and a cluster has one such port for all of its nodes.
public struct AuxiliaryService: Sendable {
  /// The name that `--port` accepts.
  public let name: String
  /// Describes the port when the server starts.
  public let title: String
  public let service: Service

  package init(name: String, title: String, service: Service) {
    (self.name, self.title, self.service) = (name, title, service)
  }
}
