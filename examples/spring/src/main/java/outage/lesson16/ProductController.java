package outage.lesson16;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class ProductController {
    private final ProductRepository products;
    private final OtherApis apis;

    ProductController(ProductRepository products, OtherApis apis) {
        this.products = products;
        this.apis = apis;
    }

    @GetMapping("/products/{id}")
    String product(@PathVariable long id) throws InterruptedException {
        apis.checkUser();
        String name = products.findName(id);
        // The transaction has committed, but with open-in-view the request still holds its connection.
        apis.recordVisit();
        return name;
    }
}
