/// Where clients reach this server from outside, such as through a container's published ports.
struct Advertisement {
  /// Nil if `--advertise` names no host.
  let host: String?
  private let ports: [Arguments.Port]

  init(_ options: Arguments) { (host, ports) = (options.advertisedHost, options.advertisedPorts) }

  /// Whether clients of a family or an auxiliary service use other addresses than its sockets have.
  func applies(to name: String) -> Bool { host != nil || ports.contains { $0.family == name } }

  /// The outside number of a port; nil if `--advertise` gives none.
  /// - Parameter offset: the port's usual distance from the first one of that name.
  func port(of name: String, offset: Int = 0) -> Int? {
    ports.last { $0.family == name }.flatMap {
      $0.number + offset <= 65535 ? $0.number + offset : nil
    }
  }
}
