/// The external addresses at which clients reach this server, such as a container's published
/// ports.
struct Advertisement {
  /// Nil if `--advertise` names no host.
  let host: String?
  private let ports: [Arguments.Port]

  init(_ options: Arguments) { (host, ports) = (options.advertisedHost, options.advertisedPorts) }

  /// Whether a family or auxiliary service advertises addresses other than those that it listens
  /// on.
  func applies(to name: String) -> Bool { host != nil || ports.contains { $0.family == name } }

  /// The advertised port number; nil if `--advertise` specifies none.
  /// - Parameter offset: the port's default offset from the first port of that name.
  func port(of name: String, offset: Int = 0) -> Int? {
    ports.last { $0.family == name }.flatMap {
      $0.number + offset <= 65535 ? $0.number + offset : nil
    }
  }
}
