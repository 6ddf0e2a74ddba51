/// Where clients reach this server from outside, such as through a container's published ports.
struct Advertisement {
  /// Nil if `--advertise` names no host.
  let host: String?
  private let ports: [Arguments.Port]

  init(_ options: Arguments) { (host, ports) = (options.advertisedHost, options.advertisedPorts) }

  /// Whether clients of a family or an auxiliary service use other addresses than its sockets have.
  func applies(to name: String) -> Bool { host != nil || ports.contains { $0.family == name } }

  /// The outside number of a port. A family's ports keep their distance from its first one.
  func port(_ port: Int, of name: String, first: Int) -> Int {
    guard let outside = ports.last(where: { $0.family == name })?.number else { return port }
    let shifted = outside + port - first
    return (1...65535).contains(shifted) ? shifted : port
  }
}
