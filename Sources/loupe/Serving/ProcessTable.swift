import POSIX

/// Reads the state of child process groups from Linux's `/proc`. Without it, no group is found.
/// A process counts for a group if it or one of its ancestors is a member.
///
/// **Source:** the manual page proc(5).
enum ProcessTable {
  static var isAvailable: Bool { access("/proc/net/tcp", R_OK) == 0 }

  /// The groups with a thread that runs, or waits for the processor or a disk.
  static func busyGroups(among groups: [pid_t]) -> [pid_t] {
    members(of: groups).filter { member in
      numbers(in: "/proc/\(member.process)/task").contains { thread in
        let state = status(of: "\(member.process)/task/\(thread)").first
        return state == "R" || state == "D"
      }
    }.map(\.group)
  }

  /// The group that has a TCP socket with this local port.
  static func group(withPort port: Int, among groups: [pid_t]) -> pid_t? {
    let digits = String(0x10000 + port, radix: 16, uppercase: true).dropFirst()
    var links: [String] = []
    for path in ["/proc/net/tcp", "/proc/net/tcp6"] where links.isEmpty {
      guard let file = fopen(path, "r") else { continue }
      defer { fclose(file) }
      var line = [CChar](repeating: 0, count: 256)
      let pattern = ":\(digits) "
      while fgets(&line, Int32(line.count), file) != nil {
        guard strstr(line, pattern) != nil else { continue }
        let fields = text(line).split(separator: " ")
        guard fields.count > 9, fields[1].hasSuffix(digits), fields[9] != "0" else { continue }
        links.append("socket:[\(fields[9])]")
      }
    }
    return members(of: groups).first { member in
      numbers(in: "/proc/\(member.process)/fd").contains { descriptor in
        var link = [CChar](repeating: 0, count: 40)
        return readlink("/proc/\(member.process)/fd/\(descriptor)", &link, link.count) > 0
          && links.contains(text(link))
      }
    }?.group
  }

  static func members(of groups: [pid_t]) -> [(process: pid_t, group: pid_t)] {
    var known: [pid_t: pid_t?] = [getpid(): nil]
    func group(of process: pid_t) -> pid_t? {
      if let found = known[process] { return found }
      // This also ends the search if process IDs have been reused in the meantime.
      known[process] = .some(nil)
      let own = getpgid(process)
      let found =
        groups.contains(own)
        ? own : status(of: "\(process)").dropFirst().first.flatMap { pid_t($0) }.flatMap(group)
      known[process] = .some(found)
      return found
    }
    return numbers(in: "/proc").compactMap { process in group(of: process).map { (process, $0) } }
  }

  /// The first fields after the command's name, which is in parentheses: the state and the parent.
  private static func status(of folder: String) -> [String] {
    let bytes = contents(of: "/proc/\(folder)/stat", sizeBytesMax: 64)
    guard let end = bytes.lastIndex(of: UInt8(ascii: ")")) else { return [] }
    return bytes[(end + 1)...].split(separator: 0x20).prefix(2).map {
      String(decoding: $0, as: UTF8.self)
    }
  }

  /// The entries of a directory whose names are numbers.
  private static func numbers(in path: String) -> [Int32] {
    guard let directory = opendir(path) else { return [] }
    defer { closedir(directory) }
    var numbers: [Int32] = []
    while let entry = readdir(directory) {
      let number = withUnsafePointer(to: &entry.pointee.d_name) {
        atoi(UnsafeRawPointer($0).assumingMemoryBound(to: CChar.self))
      }
      if number > 0 { numbers.append(number) }
    }
    return numbers
  }

  /// Empty if the process has ended.
  private static func contents(of path: String, sizeBytesMax: Int) -> [UInt8] {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return [] }
    defer { close(descriptor) }
    var bytes = [UInt8](repeating: 0, count: sizeBytesMax)
    let size = read(descriptor, &bytes, sizeBytesMax)
    return Array(bytes.prefix(max(0, size)))
  }

  private static func text(_ characters: [CChar]) -> String {
    String(decoding: characters.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}
