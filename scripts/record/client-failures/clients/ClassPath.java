// Prints the class path that broker.sh has resolved.
public class ClassPath {
  public static void main(String[] args) {
    System.out.print(System.getProperty("java.class.path"));
  }
}
