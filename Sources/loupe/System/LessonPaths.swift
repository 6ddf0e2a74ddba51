import EngineAPI
import Lessons
import POSIX

/// Recognizes lesson files, and locates the file that records a learner's progress.
enum LessonPaths {
  /// The maximum size of a lesson's front matter.
  private static let frontMatterSizeBytesMax = 4096

  /// The path of the learner's progress file; nil if there is no home directory.
  static var progressPath: String? {
    TerminalState.variable("HOME").map { "\($0)/.loupe_lessons" }
  }

  /// Whether a file is a lesson. Only regular files are examined, because a pipe can be read only
  /// once.
  static func isLesson(_ path: String) -> Bool {
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return false }
    let descriptor = systemOpen(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return false }
    defer { systemClose(descriptor) }
    var bytes = [UInt8](repeating: 0, count: frontMatterSizeBytesMax)
    let count = systemRead(descriptor, &bytes, bytes.count)
    return count > 0 && Lesson.isLesson(String(decoding: bytes[..<count], as: UTF8.self))
  }
}
