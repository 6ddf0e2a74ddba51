#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Reads the state of child process groups from Linux's `/proc`. Without it, no group is found.
///
/// **Source:** the manual page proc(5).
enum ProcessTable {
  static var isAvailable: Bool { access("/proc/net/tcp", R_OK) == 0 }

  /// The groups with a thread that runs, or waits for the processor or a disk.
  static func busyGroups(among groups: [pid_t]) -> [pid_t] {
    members(of: groups).filter { member in
      numbers(in: "/proc/\(member.process)/task").contains { thread in
        // The state follows the command's name, which is in parentheses.
        let status = contents(of: "/proc/\(member.process)/task/\(thread)/stat", sizeBytesMax: 64)
        let state = status.lastIndex(of: UInt8(ascii: ")")).flatMap {
          status.dropFirst($0 + 2).first
        }
        return state == UInt8(ascii: "R") || state == UInt8(ascii: "D")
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

  private static func members(of groups: [pid_t]) -> [(process: pid_t, group: pid_t)] {
    numbers(in: "/proc").map { ($0, getpgid($0)) }.filter { groups.contains($0.group) }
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
