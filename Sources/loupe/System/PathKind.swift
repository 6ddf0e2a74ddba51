#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// What the file system has at a path, following symbolic links.
enum PathKind {
  case folder, file, other

  /// `other` also stands for a path that does not exist.
  init(of path: String) {
    var status = stat()
    let type = stat(path, &status) == 0 ? status.st_mode & S_IFMT : 0
    self = type == S_IFDIR ? .folder : type == S_IFREG ? .file : .other
  }
}
