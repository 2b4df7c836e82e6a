/* ./play and CMake both compile this file to learn whether the compiler has the C23 that we use. */
#ifdef __clang__
#ifndef __has_embed
#error "Clang 19 or later is required."
#endif
#elif __GNUC__ < 16
#error "GCC 16 or later is required."
#endif

int main(void)
{
    constexpr int status = 0;
    return status;
}
