import POSIX

/// The type of the file at a path, following symbolic links.
enum PathKind {
  case folder, file, other

  /// A path that does not exist is classified as `other`.
  init(of path: String) {
    var status = stat()
    let type = stat(path, &status) == 0 ? status.st_mode & S_IFMT : 0
    self = type == S_IFDIR ? .folder : type == S_IFREG ? .file : .other
  }
}
